package io.clusterwire.bus;

import io.clusterwire.slot.internal.Escaped;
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
 * <p>The {@linkplain #form form} decides which accessor has a meaning; the others return an unspecified value or throw
 * {@link IllegalStateException}. Extensions come in any order, and if a type with a single value repeats, the last one
 * counts. Reading allocates nothing. Not thread-safe.
 */
public final class PingExtension {
    /** Bytes before the payload: length, type and two unused. */
    static final int HEADER_LENGTH = 8;
    /** Lengths are multiples of this. */
    static final int ALIGNMENT = 8;

    private final BusFrame frame;
    private final BusBytes value;
    private int start;
    private int length;
    private int next;
    private int end;

    PingExtension(BusFrame frame) {
        this.frame = frame;
        value = new BusBytes(frame);
    }

    PingExtension point(int first, int end) {
        this.next = first;
        this.end = end;
        this.length = 0;
        return this;
    }

    /** {@return true after a move to the next extension, false if there is none} */
    public boolean next() {
        start = next;
        length = start == end ? 0 : Bytes.i32(frame.bytes, start);
        next = start + length;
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
        return Bytes.u16(frame.bytes, payloadStart() - HEADER_LENGTH + WireField.EXTENSION_TYPE.offset(frame.layout));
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
     *     it; only a {@linkplain BusReceiver#lenient lenient} receiver accepts the latter
     */
    public Form form() {
        Form form = ExtensionType.formOf(type(), frame.family());
        return payloadLength() < form.minLength ? Form.UNKNOWN : form;
    }

    /**
     * {@return the whole payload, with its padding} The object is reused for the next extension, and by {@link #text}
     * and {@link #id}. To keep the value, copy it with {@link BusBytes#toByteArray}.
     */
    public BusBytes payload() {
        return value.point(payloadStart(), payloadLength());
    }

    /**
     * {@return the payload as text, for example a hostname: the bytes before the first NUL} The object is reused for
     * the next extension, and by {@link #payload} and {@link #id}. To keep the value, copy it with {@link
     * BusBytes#toString}.
     */
    public BusBytes text() {
        return value.pointText(payloadStart(), payloadLength());
    }

    /**
     * Returns the shard id, the internal secret or the id of the forgotten node. The object is reused for the next
     * extension, and by {@link #payload} and {@link #text}. To keep the value, copy it with {@link BusBytes#toNodeId}
     * or {@link BusBytes#toByteArray}.
     *
     * @return the first 40 bytes of the payload
     * @throws IllegalStateException if the payload is shorter
     */
    public BusBytes id() {
        return value.pointId(require(BusLayout.NODE_ID_LENGTH));
    }

    /**
     * Returns how long to ignore a forgotten node.
     *
     * @return seconds, unsigned; peers can send up to 2^64 - 1
     * @throws IllegalStateException if the payload is shorter than 48 bytes
     */
    public long ttl() {
        return Bytes.u64(frame.bytes, require(Form.FORGOTTEN_NODE.minLength) + BusLayout.NODE_ID_LENGTH);
    }

    /**
     * Returns the port that is announced to clients.
     *
     * @return 0..65535
     * @throws IllegalStateException if the payload is shorter than 2 bytes
     */
    public int port() {
        return Bytes.u16(frame.bytes, require(Form.PORT.minLength));
    }

    /** {@return whether this is a {@link ExtensionType#REPLICA_PRIORITY} with its number} Its {@linkplain #form form} is {@link Form#UNKNOWN}. */
    public boolean isPriority() {
        return type() == ExtensionType.REPLICA_PRIORITY
                && payloadLength() >= Integer.BYTES
                && frame.family() != Family.REDIS;
    }

    /**
     * Returns the priority of a replica. Among replicas with the same replication offset, the one with the lowest number starts its election first.
     *
     * @return 0..4294967295
     * @throws IllegalStateException if the payload is shorter than 4 bytes
     */
    public long priority() {
        return Bytes.u32(frame.bytes, require(Integer.BYTES));
    }

    /** {@return one line for a log, in an unspecified format} It omits secret and unknown bytes. */
    @Override
    public String toString() {
        if (length == 0 || end != frame.end() || end > frame.bytes.length || Bytes.i32(frame.bytes, start) != length) {
            return "no extension";
        }
        BusBytes view = new BusBytes(frame); // The view of the accessors may be in use.
        Object content = switch (form()) {
            case TEXT -> view.pointText(payloadStart(), payloadLength());
            case ID, FORGOTTEN_NODE -> view.pointId(payloadStart());
            case PORT -> port();
            case SECRET, UNKNOWN -> isPriority() ? priority() : payloadLength() + " bytes";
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

    private int require(int bytes) {
        if (payloadLength() < bytes) {
            throw new IllegalStateException("extension of type " + type() + ": payload of " + payloadLength()
                    + " bytes (expected: at least " + bytes + ")");
        }
        return payloadStart();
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
        /** Any bytes: {@link #payload}; see also {@link #isPriority}. */
        UNKNOWN(0);

        /** The least number of bytes, without the NUL of a text. */
        final int minLength;

        Form(int minLength) {
            this.minLength = minLength;
        }
    }
}
