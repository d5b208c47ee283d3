package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/** The reference for the builder: builds the first reply from the tokens of {@link RespReader}, by plain recursion. */
final class TokenTree {
    private final ByteBuf in;
    private final RespReader tokens;
    private final List<RespValue> pushes = new ArrayList<>();
    private RespValue reply;

    private static final class Incomplete extends Exception {
        private static final long serialVersionUID = 1;
    }

    TokenTree(byte[] bytes, RespLimits limits, int protocol) {
        in = Unpooled.wrappedBuffer(bytes);
        tokens = new RespReader(limits).protocol(protocol);
    }

    /** Returns null if the reply is incomplete. Its doubles keep their text. */
    RespValue reply() {
        try {
            reply = reply == null ? child() : reply;
            return reply;
        } catch (Incomplete e) {
            return null;
        }
    }

    int length() {
        return in.readerIndex();
    }

    List<RespValue> pushes() {
        return pushes;
    }

    /** Returns null for an end. */
    private RespValue child() throws Incomplete {
        List<RespAggregate> attributes = new ArrayList<>();
        for (RespValue bare = bare(); bare != null; bare = bare()) {
            if (bare.type() == RespType.ATTRIBUTE) {
                attributes.add((RespAggregate) bare);
                continue;
            }
            RespValue value = attributes.isEmpty() ? bare : RespAttributed.of(attributes, bare);
            if (value.type() != RespType.PUSH) {
                return value;
            }
            pushes.add(value);
            attributes.clear();
        }
        return null;
    }

    private RespValue bare() throws Incomplete {
        RespType type = tokens.next(in);
        return switch (type) {
            case NEED_MORE -> throw new Incomplete();
            case END -> null;
            case INTEGER -> RespScalar.of(tokens.longValue());
            case BOOLEAN -> RespScalar.of(tokens.booleanValue());
            case DOUBLE -> RespScalar.spelled(tokens.doubleValue(), payload());
            case NULL -> RespScalar.NULL;
            case NULL_ARRAY -> RespScalar.NULL_ARRAY;
            case NULL_BULK_STRING -> RespScalar.NULL_BULK_STRING;
            case BIG_NUMBER -> RespText.bigNumber(payload());
            case VERBATIM_STRING -> RespText.verbatim(in.toString(tokens.payloadIndex() - 4, 3, ISO_8859_1), payload());
            case ARRAY, SET, MAP, PUSH, ATTRIBUTE ->
                new RespAggregate(type, tokens.isStreamed(), children(type).toArray(RespValue[]::new));
            default ->
                tokens.isStreamed()
                        ? RespText.streamed(children(type).stream()
                                .map(chunk -> ((RespText) chunk).bytes())
                                .toArray(byte[][]::new))
                        : RespText.owning(type, payload());
        };
    }

    private List<RespValue> children(RespType type) throws Incomplete {
        long count = tokens.isStreamed() ? Long.MAX_VALUE : tokens.count() * (type.isPairs() ? 2L : 1);
        List<RespValue> children = new ArrayList<>();
        while (children.size() < count) {
            RespValue child = child();
            if (child == null) {
                break;
            }
            children.add(child);
        }
        return children;
    }

    private byte[] payload() {
        return ByteBufUtil.getBytes(in, tokens.payloadIndex(), tokens.payloadLength());
    }
}
