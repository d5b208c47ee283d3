package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Reads the notation of {@link RespValue}, without recursion. */
final class NotationParser {
    private static final List<RespScalar> CONSTANTS = List.of(
            RespScalar.NULL, RespScalar.NULL_BULK_STRING, RespScalar.NULL_ARRAY, RespScalar.TRUE, RespScalar.FALSE);

    private final String text;
    private int at;
    private final Deque<Open> open = new ArrayDeque<>();

    NotationParser(String text) {
        this.text = text;
    }

    /** An aggregate that has not ended, and the attributes of its next child. */
    private record Open(RespType type, boolean streamed, List<RespValue> children, List<RespAggregate> attributes) {}

    RespValue value() {
        Open root = new Open(RespType.ARRAY, false, new ArrayList<>(), new ArrayList<>());
        open.push(root);
        while (root.children.isEmpty()) {
            Open here = open.element();
            if (open.size() > 1 && here.attributes.isEmpty() && end(here)) {
                close();
            } else {
                begin();
            }
        }
        if (at != text.length()) {
            throw expected("the end");
        }
        return root.children.get(0);
    }

    /** Returns whether {@code here} ends at the current position. Otherwise reads the separator before the next child. */
    private boolean end(Open here) {
        if (take(here.type.isPairs() ? "}" : "]")) {
            return true;
        }
        int count = here.children.size();
        String sign = here.type.isPairs() && count % 2 != 0 ? " => " : ", ";
        if (count > 0 && !take(sign)) {
            throw expected("'" + sign + "'");
        }
        return false;
    }

    private void close() {
        Open closed = open.pop();
        RespAggregate aggregate;
        try {
            aggregate = RespAggregate.of(closed.type, closed.streamed, closed.children);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " before character " + at, e);
        }
        if (closed.type != RespType.ATTRIBUTE) {
            add(aggregate);
            return;
        }
        open.element().attributes.add(aggregate);
        if (!take(" ")) {
            throw expected("' ' and the value that the attributes describe");
        }
    }

    private void add(RespValue value) {
        Open parent = open.element();
        if (parent.attributes.isEmpty()) {
            parent.children.add(value);
        } else {
            parent.children.add(RespAttributed.of(parent.attributes, value));
            parent.attributes.clear();
        }
    }

    private void begin() {
        for (RespType type : List.of(RespType.ARRAY, RespType.SET, RespType.MAP, RespType.PUSH, RespType.ATTRIBUTE)) {
            String sign = String.valueOf((char) type.wireByte());
            boolean streamed = take(sign + (type.isPairs() ? "?{" : "?["));
            if (streamed || take(sign + (type.isPairs() ? "{" : "["))) {
                open.push(new Open(type, streamed, new ArrayList<>(), new ArrayList<>()));
                return;
            }
        }
        add(leaf());
    }

    private RespValue leaf() {
        for (RespScalar constant : CONSTANTS) {
            if (take(constant.toString())) {
                return constant;
            }
        }
        if (take("$?[")) {
            return streamed();
        }
        char sign = at < text.length() ? text.charAt(at++) : 0;
        return switch (sign) {
            case '+' -> RespText.owning(RespType.SIMPLE_STRING, quoted());
            case '-' -> RespText.owning(RespType.SIMPLE_ERROR, quoted());
            case '$' -> RespText.owning(RespType.BULK_STRING, quoted());
            case '!' -> RespText.owning(RespType.BULK_ERROR, quoted());
            case '=' -> verbatim();
            case ':', ',', '(' -> number(at - 1);
            default -> {
                at -= sign == 0 ? 0 : 1;
                throw expected("a value");
            }
        };
    }

    private RespText streamed() {
        List<byte[]> chunks = new ArrayList<>();
        while (!take("]")) {
            if (!chunks.isEmpty() && !take(", ")) {
                throw expected("', ' or ']'");
            }
            byte[] chunk = quoted();
            if (chunk.length == 0) {
                throw expected("a chunk that is not empty before this");
            }
            chunks.add(chunk);
        }
        return RespText.streamed(chunks.toArray(new byte[0][]));
    }

    private RespText verbatim() {
        byte[] format = quoted();
        if (format.length != 3) {
            throw expected("a format of three bytes before this");
        }
        return RespText.verbatim(new String(format, ISO_8859_1), quoted());
    }

    /** Numbers are written as on the wire. */
    private RespValue number(int start) {
        while (at < text.length() && ",]} ".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        ByteBuf line = Unpooled.copiedBuffer(text.substring(start, at) + "\r\n", US_ASCII);
        try {
            RespValue number = new RespValueReader(push -> {}).next(line);
            if (number != null && !line.isReadable()) {
                return number;
            }
        } catch (RespException e) {
            // As any other text that is not a number.
        }
        at = start;
        throw expected("a number");
    }

    private byte[] quoted() {
        if (!take("\"")) {
            throw expected("'\"'");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (!take("\"")) {
            char c = at < text.length() ? text.charAt(at) : 0;
            if (c < 0x20 || c > 0x7e) {
                throw expected("'\"' or an escape");
            }
            at++;
            bytes.write(c == '\\' ? escaped() : c);
        }
        return bytes.toByteArray();
    }

    private int escaped() {
        char kind = at < text.length() ? text.charAt(at++) : 0;
        return switch (kind) {
            case 'r' -> '\r';
            case 'n' -> '\n';
            case 't' -> '\t';
            case '"', '\\' -> kind;
            case 'x' -> hex() << 4 | hex();
            default -> throw expected("r, n, t, x, a quote or a backslash before it");
        };
    }

    private int hex() {
        int digit = at < text.length() ? Character.digit(text.charAt(at), 16) : -1;
        if (digit < 0) {
            throw expected("a hex digit");
        }
        at++;
        return digit;
    }

    private boolean take(String sign) {
        boolean here = text.startsWith(sign, at);
        at += here ? sign.length() : 0;
        return here;
    }

    private IllegalArgumentException expected(String what) {
        String rest = text.substring(at, Math.min(text.length(), at + 32));
        return new IllegalArgumentException(
                "invalid notation: '" + rest + "' (expected: " + what + ") at character " + at);
    }
}
