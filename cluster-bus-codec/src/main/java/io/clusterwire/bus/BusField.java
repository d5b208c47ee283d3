package io.clusterwire.bus;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * A field of a frame and its place, for hex dumps and other tools that show frames byte by byte.
 *
 * <pre>{@code
 * BusField.forEach(frame, field -> {
 *     System.out.println(field.part() + field.number() + " " + field.name() + ": " + ByteBufUtil.hexDump(buf, field.index(), field.length()));
 * });
 * }</pre>
 *
 * @param part the part of the frame: empty for the header, {@code gossip}, {@code ext}, {@code fail}, {@code update},
 *     {@code publish}, {@code module}, {@code nack}, or {@code body} for an unknown type
 * @param number counts gossip entries and extensions from 0; 0 in other parts
 * @param name the name in the servers' structures
 * @param kind how to read the bytes
 * @param index the index of the first byte in the frame's buffer
 * @param length the number of bytes, at least 1
 */
public record BusField(String part, int number, String name, Kind kind, int index, int length) {
    /** How to read the bytes of a field. */
    public enum Kind {
        /** An unsigned big-endian integer of 1 to 8 bytes. */
        NUMBER,
        /** Text, padded with NUL. */
        TEXT,
        /** A slot bitmap. */
        SLOTS,
        /** Bytes of any value. */
        BYTES,
        /** Bytes without a meaning, written 0. */
        RESERVED
    }

    /**
     * Visits all fields of a frame in the order of their bytes; together they cover the frame without a gap.
     *
     * @param frame a wrapped frame
     * @param action called with each field
     */
    public static void forEach(BusFrame frame, Consumer<BusField> action) {
        new Walk(frame, action).walk();
    }

    /** Visits the fields of a frame one after the other; {@link WireField} says where they are. */
    private static final class Walk {
        private final BusFrame frame;
        private final Consumer<BusField> action;
        /** The position in the frame's array; all bytes before it have been visited. */
        private int at;

        Walk(BusFrame frame, Consumer<BusField> action) {
            this.frame = frame;
            this.action = action;
            at = frame.bodyStart() - frame.layout().headerLength();
        }

        void walk() {
            fixed("", 0, fields(""), frame.bodyStart());
            List<WireField> gossip = fields("gossip");
            for (int i = 0; i < frame.gossipCount(); i++) {
                fixed("gossip", i, gossip, at + GossipEntry.LENGTH);
            }
            List<WireField> header = fields("ext");
            PingExtension extension = frame.extensions();
            for (int i = 0; extension.next(); i++) {
                fixed("ext", i, header, extension.payloadStart());
                payload(i, extension.form(), at + extension.payloadLength());
            }
            body(frame.body().part());
        }

        private List<WireField> fields(String part) {
            BusLayout layout = frame.layout();
            return Arrays.stream(WireField.values())
                    .filter(field -> field.part.equals(part) && field.isIn(layout))
                    .sorted(Comparator.comparingInt(field -> field.offset(layout)))
                    .toList();
        }

        /**
         * Fields of fixed places in the part that starts here, with the reserved bytes between them and up to {@code end}.
         */
        private void fixed(String part, int number, List<WireField> fields, int end) {
            int start = at;
            for (WireField field : fields) {
                visit(part, number, "reserved", Kind.RESERVED, start + field.offset(frame.layout()) - at);
                visit(part, number, field.wireName, field.kind, field.width);
            }
            visit(part, number, "reserved", Kind.RESERVED, end - at);
        }

        private void payload(int number, PingExtension.Form form, int end) {
            switch (form) {
                case TEXT -> visit("ext", number, "value", Kind.TEXT, end - at);
                case FORGOTTEN_NODE -> {
                    visit("ext", number, "nodename", Kind.TEXT, BusLayout.NODE_ID_LENGTH);
                    visit("ext", number, "ttl", Kind.NUMBER, Long.BYTES);
                }
                case ID, SECRET -> visit("ext", number, "value", Kind.TEXT, BusLayout.NODE_ID_LENGTH);
                case PORT, PRIORITY -> visit("ext", number, "value", Kind.NUMBER, form.minLength);
                default -> visit("ext", number, "value", Kind.BYTES, end - at);
            }
            visit("ext", number, "reserved", Kind.RESERVED, end - at);
        }

        private void body(String part) {
            switch (part) {
                case "publish" -> {
                    fixed(part, 0, fields(part), at + BusBody.PUBLISH_WIDTH);
                    visit(part, 0, "channel", Kind.BYTES, frame.body().channel().length());
                    visit(part, 0, "message", Kind.BYTES, frame.end() - at);
                }
                case "module" -> {
                    fixed(part, 0, fields(part), at + BusBody.MODULE_WIDTH);
                    visit(part, 0, "payload", Kind.BYTES, frame.end() - at);
                }
                case "" -> visit("body", 0, "bytes", Kind.BYTES, frame.end() - at);
                default -> fixed(part, 0, fields(part), frame.end());
            }
        }

        private void visit(String part, int number, String name, Kind kind, int length) {
            if (length > 0) {
                action.accept(new BusField(part, number, name, kind, frame.indexOf(at), length));
                at += length;
            }
        }
    }
}
