package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;

/** Writes the notation of {@link RespValue}. */
final class Notation {
    private Notation() {}

    static String of(RespValue root) {
        StringBuilder out = new StringBuilder();
        ValueWalk walk = new ValueWalk(root);
        while (walk.next()) {
            if (walk.isEnd()) {
                if (walk.value() instanceof RespAggregate aggregate) {
                    out.append(aggregate.isPairs() ? '}' : ']');
                }
                continue;
            }
            if (walk.depth() > 0) {
                separate(walk, out);
            }
            begin(walk.value(), out);
        }
        return out.toString();
    }

    private static void separate(ValueWalk walk, StringBuilder out) {
        if (walk.place() == 0) {
            return;
        }
        if (!(walk.parent() instanceof RespAggregate aggregate)) {
            out.append(' ');
        } else if (aggregate.isPairs() && walk.place() % 2 != 0) {
            out.append(" => ");
        } else {
            out.append(", ");
        }
    }

    private static void begin(RespValue value, StringBuilder out) {
        switch (value) {
            case RespText text -> text(text, out);
            case RespScalar scalar -> scalar(scalar, out);
            case RespAggregate aggregate -> {
                out.append((char) aggregate.type().wireByte());
                out.append(aggregate.isStreamed() ? "?" : "").append(aggregate.isPairs() ? '{' : '[');
            }
            case RespAttributed _ -> {} // The walk visits its attributes and its value.
        }
    }

    private static void scalar(RespScalar scalar, StringBuilder out) {
        switch (scalar.type()) {
            case INTEGER -> out.append(':').append(scalar.longValue());
            case DOUBLE ->
                out.append(',')
                        .append(new String(RespScalar.of(scalar.doubleValue()).spelling(), ISO_8859_1));
            case BOOLEAN -> out.append(scalar.booleanValue() ? "#t" : "#f");
            case NULL_BULK_STRING -> out.append("$nil");
            case NULL_ARRAY -> out.append("*nil");
            default -> out.append("nil");
        }
    }

    private static void text(RespText text, StringBuilder out) {
        out.append((char) text.type().wireByte());
        byte[] bytes = text.bytes();
        if (text.type() == RespType.BIG_NUMBER) {
            out.append(text.text());
            return;
        }
        if (text.isStreamed()) {
            out.append("?[");
            String separator = "";
            for (byte[] chunk : text.chunks()) {
                quote(chunk, out.append(separator));
                separator = ", ";
            }
            out.append(']');
            return;
        }
        if (text.type() == RespType.VERBATIM_STRING) {
            quote(text.format().getBytes(ISO_8859_1), out);
        }
        quote(bytes, out);
    }

    private static void quote(byte[] bytes, StringBuilder out) {
        out.append('"');
        for (byte b : bytes) {
            escape(b, out);
        }
        out.append('"');
    }

    /** Appends a byte as it is written between quotes. */
    static void escape(byte b, StringBuilder out) {
        switch (b) {
            case '\r' -> out.append("\\r");
            case '\n' -> out.append("\\n");
            case '\t' -> out.append("\\t");
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            default -> {
                if (b >= 0x20 && b <= 0x7e) {
                    out.append((char) b);
                } else {
                    out.append("\\x").append(HexFormat.of().toHexDigits(b));
                }
            }
        }
    }
}
