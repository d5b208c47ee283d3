package io.clusterwire.bus;

import io.clusterwire.slot.internal.Escaped;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the extensions that follow the gossip section of a PING, PONG or MEET. A view of a {@link BusFrame},
 * valid as long as the frame is.
 *
 * <pre>{@code
 * PingExtension extension = frame.extensions();
 * while (extension.next()) {
 *     switch (extension.type()) {
 *         case ExtensionType.HOSTNAME -> node.hostname = extension.text().toString();
 *         case ExtensionType.SHARD_ID -> node.shard = extension.id().toNodeId();
 *         default -> {}
 *     }
 * }
 * }</pre>
 *
 * <p>The accessors of another {@linkplain #form form} throw {@link IllegalStateException}. All but {@link #priority}
 * also read a type that is unknown. Extensions come in any order, and if a type with a single value repeats, the last one counts. The {@link BusBytes}
 * stay valid when the cursor moves, and are reused for the next frame. Reading allocates nothing, unless a frame has
 * more extensions than all before. Not thread-safe.
 */
public final class PingExtension {
    /** Bytes before the payload: length, type and two unused. */
    static final int HEADER_LENGTH = 8;
    /** Lengths are multiples of this. */
    static final int ALIGNMENT = 8;

    /** Only one layout has extensions. */
    static final int TYPE_AT = WireField.EXTENSION_TYPE.offset(BusLayout.V1_7_0);

    private static final int VIEWS = 3;

    private final BusFrame frame;

    /** For each extension, a view for {@link #payload}, {@link #text} and {@link #id}. */
    private BusBytes[] views = {};
    /** The index of the first view of the current extension. */
    private int firstView;

    private int start;
    private int length;
    private int type;
    private int next;
    private int end;

    PingExtension(BusFrame frame) {
        this.frame = frame;
    }

    void dropViews() {
        views = new BusBytes[0];
    }

    private BusBytes view(int accessor) {
        if (firstView >= views.length) {
            BusBytes[] old = views;
            views = new BusBytes[2 * (firstView + VIEWS)];
            Arrays.setAll(views, i -> i < old.length ? old[i] : new BusBytes(frame));
        }
        return views[firstView + accessor];
    }

    PingExtension point(int first, int end) {
        this.next = first;
        this.end = end;
        this.length = 0;
        firstView = -VIEWS;
        return this;
    }

    /** {@return true after a move to the next extension, false if there is none} */
    public boolean next() {
        start = next;
        long header = start == end ? 0 : Bytes.u64(frame.bytes, start);
        length = (int) (header >>> Integer.SIZE);
        type = (char) (header >>> (Byte.SIZE * (HEADER_LENGTH - TYPE_AT - Short.BYTES)));
        next = start + length;
        firstView += VIEWS;
        return length > 0;
    }

    /** {@return the length of the extension in bytes, with its header of 8 bytes and its padding} */
    public int length() {
        if (length == 0) {
            throw new IllegalStateException("extension: none at the cursor (call next() until it returns false)");
        }
        return length;
    }

    /** {@return the type, a number of {@link ExtensionType} or an unknown one, 0..65535} */
    public int type() {
        length();
        return type;
    }

    /**
     * Returns the name of the type, for example {@code shard-id}.
     *
     * @return the name, or null if the type is unknown or if its meaning depends on an unknown family
     */
    public @Nullable String name() {
        return ExtensionType.nameOf(type(), frame.family());
    }

    /**
     * Returns how to read the payload.
     *
     * @return the form that the type has, or {@link Form#UNKNOWN} if the type is unknown or the payload too short for
     *     it; only a {@linkplain BusReceiver#lenient lenient} receiver accepts the latter, except for a priority
     */
    public Form form() {
        Form form = ExtensionType.formOf(type(), frame.family());
        return payloadLength() < form.minLength ? Form.UNKNOWN : form;
    }

    /** {@return the whole payload of any form, with its padding} */
    public BusBytes payload() {
        int at = payloadStart();
        return view(0).point(at, payloadLength());
    }

    /** {@return the payload as text, for example a hostname: the bytes before the first NUL} */
    public BusBytes text() {
        int at = require(Form.TEXT, 0);
        return view(1).pointText(at, payloadLength());
    }

    /**
     * Returns the shard id, the internal secret or the id of the forgotten node.
     *
     * @return the first 40 bytes of the payload
     * @throws IllegalStateException if the payload is shorter
     */
    public BusBytes id() {
        int at = require(Form.ID, BusLayout.NODE_ID_LENGTH);
        return view(2).pointId(at);
    }

    /**
     * Returns how long to ignore a forgotten node.
     *
     * @return seconds, unsigned; peers can send up to 2^64 - 1
     * @throws IllegalStateException if the payload is shorter than 48 bytes
     */
    public long ttl() {
        return Bytes.u64(
                frame.bytes, require(Form.FORGOTTEN_NODE, Form.FORGOTTEN_NODE.minLength) + BusLayout.NODE_ID_LENGTH);
    }

    /**
     * Returns the port that is announced to clients.
     *
     * @return 0..65535
     * @throws IllegalStateException if the payload is shorter than 2 bytes
     */
    public int port() {
        return Bytes.u16(frame.bytes, require(Form.PORT, Form.PORT.minLength));
    }

    /**
     * Returns the priority of a replica. Among replicas with the same replication offset, the one with the lowest number starts its election first.
     *
     * @return 0..4294967295
     * @throws IllegalStateException unless the form is {@link Form#PRIORITY}
     */
    public long priority() {
        if (form() != Form.PRIORITY) {
            throw wrongForm(form(), Form.PRIORITY);
        }
        return Bytes.u32(frame.bytes, payloadStart());
    }

    /** {@return one line for a log, in an unspecified format} It omits secret and unknown bytes. */
    @Override
    public String toString() {
        if (length == 0 || end != frame.end() || end > frame.bytes.length || Bytes.i32(frame.bytes, start) != length) {
            return "no extension";
        }
        Object content = switch (form()) {
            case TEXT -> text();
            case ID, FORGOTTEN_NODE -> id();
            case PORT -> port();
            case PRIORITY -> priority();
            case SECRET, UNKNOWN -> payloadLength() + " bytes";
        };
        return (name() == null ? "type " + type() : name()) + ": " + Escaped.of(content.toString());
    }

    int payloadStart() {
        length();
        return start + HEADER_LENGTH;
    }

    int payloadLength() {
        return length() - HEADER_LENGTH;
    }

    private int require(Form expected, int bytes) {
        // The families differ in two types only, and it takes a pass over all extensions to tell them apart.
        boolean differs = type() == ExtensionType.INTERNAL_SECRET || type == ExtensionType.REPLICA_PRIORITY;
        Form form = ExtensionType.formOf(type, differs ? frame.family() : null);
        boolean hasId = form == Form.SECRET || form == Form.FORGOTTEN_NODE;
        if (form != expected && form != Form.UNKNOWN && !(expected == Form.ID && hasId)) {
            throw wrongForm(form, expected);
        }
        if (payloadLength() < bytes) {
            throw new IllegalStateException("extension of type " + type() + ": payload of " + payloadLength()
                    + " bytes (expected: at least " + bytes + ")");
        }
        return payloadStart();
    }

    private IllegalStateException wrongForm(Form form, Form expected) {
        String name = name() == null ? "of type " + type : name();
        return new IllegalStateException("extension " + name + ": form " + form + " (expected: " + expected + ")");
    }

    /** How to read the payload of an extension. */
    public enum Form {
        /** Text that ends with a NUL: {@link #text}. */
        TEXT(0),
        /** A node and how long to ignore it: {@link #id} and {@link #ttl}. */
        FORGOTTEN_NODE(BusLayout.NODE_ID_LENGTH + Long.BYTES),
        /** A shard id: {@link #id}. */
        ID(BusLayout.NODE_ID_LENGTH),
        /** 40 bytes of any value: {@link #id}. */
        SECRET(BusLayout.NODE_ID_LENGTH),
        /** A port: {@link #port}. */
        PORT(Short.BYTES),
        /** Any bytes: {@link #payload}. */
        UNKNOWN(0),
        /** The priority of a replica: {@link #priority}. */
        PRIORITY(Integer.BYTES);

        /** The least number of bytes, without the NUL of a text. */
        final int minLength;

        Form(int minLength) {
            this.minLength = minLength;
        }
    }
}
