package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.internal.Words;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the result of a {@link ReplyDecoder} from the tokens of a {@link RespReader}.
 *
 * <p>A reply is converted at once, in the hope that all of it has arrived. If not, the reader only measures the reply until it is complete, and the
 * conversion starts again. So no byte is read more than three times, and recursion is only as deep as the decoder.
 */
final class ReplyConverter {
    /** Returned instead of a result if more bytes are needed. */
    static final Object NEED_MORE = new Object();

    /** Stands for the result of a push between replies. */
    private static final Object PUSH = new Object();

    /** Bytes of the shortest token. */
    private static final int SHORTEST = 3;

    private final RespReader tokens;
    private @Nullable RespValueReader values;

    /** Whether an incomplete reply is being measured. */
    boolean waiting;

    private ByteBuf in = Unpooled.EMPTY_BUFFER;
    private byte @Nullable [] array;
    private int offset;
    private int at;
    private int end;

    /** Where the current value starts, with its attributes. */
    private int valueStart;
    /** The depth at which the current value starts. */
    private int valueDepth;

    private boolean sawPush;

    ReplyConverter(RespReader tokens) {
        this.tokens = tokens;
    }

    /** Consumes the next reply and the pushes before it. Returns the result, or {@link #NEED_MORE}. */
    @Nullable
    Object next(ByteBuf buffer, ReplyDecoder<?> decoder, @Nullable Consumer<? super RespValue> listener) {
        while (true) {
            int start = buffer.readerIndex();
            boolean measure = waiting;
            waiting = false; // After an exception, the next call must find the error of the reader.
            if (measure && tokens.itemLength(buffer) < 0) {
                tokens.checkLength(buffer, start, buffer.writerIndex());
                waiting = true;
                return NEED_MORE;
            }
            tokens.restartItem(buffer, start);
            Object result = item(buffer, start, decoder);
            if (result == NEED_MORE) {
                tokens.restartItem(buffer, start);
                waiting = buffer.isReadable();
                if (!waiting) {
                    return NEED_MORE;
                }
                continue;
            }
            tokens.consume(buffer, at);
            tokens.checkLength(buffer, start, at);
            if (sawPush && listener != null) {
                new RespValueReader(tokens.limits, listener).next(buffer.slice(start, at - start));
            }
            if (result instanceof RuntimeException failure) {
                throw failure;
            }
            if (result != PUSH) {
                return result;
            }
        }
    }

    /** Reads one reply or push. Returns its result, the exception to throw for it, {@link #PUSH} or {@link #NEED_MORE}. */
    private @Nullable Object item(ByteBuf buffer, int start, ReplyDecoder<?> decoder) {
        in = buffer;
        array = Words.array(buffer);
        offset = Words.offset(buffer, array);
        at = start;
        end = buffer.writerIndex();
        sawPush = false;
        boolean inParts = tokens.inParts;
        tokens.inParts = false;
        try {
            try {
                return advance() ? convert(decoder) : PUSH;
            } catch (ErrorReplyException | IllegalStateException failure) {
                while (!tokens.endsItem()) {
                    token();
                }
                return failure;
            }
        } catch (Incomplete e) {
            return NEED_MORE;
        } finally {
            tokens.inParts = inParts;
            in = Unpooled.EMPTY_BUFFER;
            array = null;
        }
    }

    private void token() {
        int next = tokens.read(in, array, offset, at, end);
        if (next < 0) {
            throw new Incomplete();
        }
        at = next;
        sawPush |= tokens.type == '>';
    }

    /** Reads the first token of the next value, after attributes and pushes. Returns false if a push between replies has ended instead. */
    private boolean advance() {
        valueStart = at;
        valueDepth = tokens.nesting.depth();
        token();
        while (tokens.type == '|' || tokens.type == '>') {
            skipChildren();
            if (tokens.endsItem()) {
                return false;
            }
            token();
        }
        return true;
    }

    private void skipChildren() {
        while (tokens.nesting.depth() > valueDepth) {
            token();
        }
    }

    /** Converts the value whose first token has been read. */
    private @Nullable Object convert(ReplyDecoder<?> decoder) {
        if (decoder == ReplyDecoder.BYTES && tokens.type == '$' && !tokens.isStreamed()) {
            return tokens.bulkBytes(in, array, offset);
        }
        if (decoder == ReplyDecoder.VALUE) {
            return value();
        }
        RespType type = RespType.ofToken(tokens.type);
        if (type.isNull()) {
            return null;
        }
        if (type.isError()) {
            throw new ErrorReplyException(ErrorReply.of(in, tokens.index, tokens.length));
        }
        ReplyDecoder<?> elements = decoder.elements;
        if (type.isAggregate() != (elements != null)) {
            throw mismatch(type.toString(), decoder);
        }
        if (elements != null) {
            return aggregate(decoder, elements);
        }
        if (type == RespType.INTEGER || type == RespType.BOOLEAN) {
            return number(tokens.number, decoder);
        }
        if (tokens.isStreamed()) {
            ByteBuf joined = ((RespText) value().bare()).asByteBuf();
            return text(joined, 0, joined.readableBytes(), decoder);
        }
        return text(in, tokens.index, tokens.length, decoder);
    }

    private RespValue value() {
        skipChildren();
        if (values == null) {
            values = new RespValueReader(tokens.limits, push -> {});
        }
        values.reset();
        return Objects.requireNonNull(values.next(in.slice(valueStart, at - valueStart)));
    }

    private static Object number(long number, ReplyDecoder<?> decoder) {
        if (decoder == ReplyDecoder.LONG) {
            return number;
        }
        if (decoder == ReplyDecoder.DOUBLE) {
            return (double) number;
        }
        if (decoder == ReplyDecoder.BOOLEAN) {
            if (number != 0 && number != 1) {
                throw mismatch("the number " + number, decoder);
            }
            return number == 1;
        }
        String digits = Long.toString(number);
        return decoder == ReplyDecoder.STRING ? digits : digits.getBytes(UTF_8);
    }

    private Object text(ByteBuf source, int index, int length, ReplyDecoder<?> decoder) {
        if (decoder == ReplyDecoder.STRING) {
            return source.toString(index, length, UTF_8);
        }
        if (decoder == ReplyDecoder.BYTES) {
            return ByteBufUtil.getBytes(source, index, length);
        }
        if (decoder == ReplyDecoder.DOUBLE) {
            if (tokens.doubles.parse(source, index, index + length)) {
                return tokens.doubles.value();
            }
        } else if (tokens.parseInteger(source, index, index + length)) {
            return number(tokens.number, decoder);
        } else if (decoder == ReplyDecoder.BOOLEAN && tokens.type == '+' && Push.isKind(source, index, length, "OK")) {
            return true;
        }
        throw mismatch("the text " + RespException.quote(source.slice(index, length), 0), decoder);
    }

    private Object aggregate(ReplyDecoder<?> decoder, ReplyDecoder<?> first) {
        ReplyDecoder<?> second = decoder.values == null ? first : decoder.values;
        boolean mayBePairs = tokens.type == '*' && first.elements == null && first != ReplyDecoder.VALUE;
        int count = tokens.isStreamed() ? -1 : tokens.type == '%' ? 2 * tokens.length : tokens.length;
        if (count > (end - at) / SHORTEST) {
            throw new Incomplete(); // A count alone must not allocate.
        }
        List<@Nullable Object> children = new ArrayList<>(Math.max(0, count));
        boolean pairs = false;
        for (int i = 0; i != count && advance() && tokens.type != '.'; i++) {
            boolean pair = tokens.type == '*' && tokens.length == 2;
            pairs = i == 0 ? pair && mayBePairs : pairs;
            if (!pairs) {
                children.add(convert(i % 2 == 0 ? first : second));
            } else if (pair) {
                advance();
                children.add(convert(first));
                advance();
                children.add(convert(second));
            } else if (RespType.ofToken(tokens.type).isError()) {
                convert(first);
            } else {
                throw mismatch("an array of pairs and other values", decoder);
            }
        }
        return decoder.values == null ? children : map(children, decoder);
    }

    private static Object map(List<@Nullable Object> children, ReplyDecoder<?> decoder) {
        if (children.size() % 2 != 0) {
            throw mismatch("an odd number of elements", decoder);
        }
        Map<@Nullable Object, @Nullable Object> map = decoder.elements == ReplyDecoder.BYTES
                ? new TreeMap<>((a, b) -> Arrays.compareUnsigned((byte[]) a, (byte[]) b))
                : new LinkedHashMap<>(children.size() / 3 * 2 + 2);
        for (int i = 0; i < children.size(); i += 2) {
            map.put(children.get(i), children.get(i + 1));
        }
        return map;
    }

    private static IllegalStateException mismatch(String found, ReplyDecoder<?> decoder) {
        return new IllegalStateException("The reply has " + found + " where the decoder expects " + decoder + ".");
    }

    /** Ends the conversion of an incomplete reply. It has no stack trace, which would cost more than the conversion. */
    private static final class Incomplete extends RuntimeException {
        private static final long serialVersionUID = 1;

        Incomplete() {
            super(null, null, false, false);
        }
    }
}
