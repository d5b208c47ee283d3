package io.clusterwire.resp;

import static io.clusterwire.resp.Conversions.UNREAD;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies a {@link ReplyDecoder} to a value, and reports what does not fit. Recursion is as deep as the decoder. */
enum ValueConverter {
    /** For a value that was built to be converted once. Its arrays may become results. */
    OWNED,
    /** For such a value inside {@code arrayOf}, whose function may get an element twice. */
    REPEATED,
    /** For a value of the caller. Equal values give equal results, so the text of a double is ignored. */
    FOREIGN;

    @Nullable
    Object convert(RespValue value, ReplyDecoder<?> decoder) {
        ReplyDecoder<?> base = decoder.base;
        if (base.givesValue()) {
            return decoder.finish(value);
        }
        RespValue bare = value.bare();
        if (base.form == OpenValue.Form.PAIR && !bare.isError() && !bare.type().isAggregate()) {
            throw Children.notAPair(base);
        }
        if (bare.isNull()) {
            return null;
        }
        if (bare.isError()) {
            throw new ErrorReplyException(Objects.requireNonNull(ErrorReply.of(bare)));
        }
        if (bare instanceof RespAggregate == base.isScalar()) {
            throw mismatch(bare.type().toString(), base);
        }
        if (bare instanceof RespAggregate aggregate) {
            boolean makesElements = base.isArray() || base.ofChild(0).isArray();
            ValueConverter inner = this == OWNED && makesElements ? REPEATED : this;
            return inner.children(aggregate).convert(decoder);
        }
        return decoder.finish(scalar(bare, base));
    }

    private @Nullable Object scalar(RespValue bare, ReplyDecoder<?> decoder) {
        if (bare instanceof RespText text) {
            // A status may be a shared constant.
            boolean isResult = this == OWNED && decoder == ReplyDecoder.BYTES && text.type() != RespType.SIMPLE_STRING;
            return isResult ? text.bytes() : text(text.type(), text.bytes(), decoder);
        }
        RespScalar scalar = (RespScalar) bare;
        if (scalar.type() == RespType.DOUBLE) {
            RespScalar spelled = this == FOREIGN ? RespScalar.of(scalar.doubleValue()) : scalar;
            return text(RespType.DOUBLE, spelled.spelling(), decoder);
        }
        long number = scalar.type() == RespType.BOOLEAN ? (scalar.booleanValue() ? 1 : 0) : scalar.longValue();
        Object result = Conversions.ofInteger(number, decoder);
        if (result == UNREAD) {
            throw mismatch("the number " + number, decoder);
        }
        return result;
    }

    private static @Nullable Object text(RespType type, byte[] bytes, ReplyDecoder<?> decoder) {
        Object result = type == RespType.SIMPLE_STRING
                ? Conversions.ofStatus(bytes, 0, bytes.length, decoder)
                : Conversions.ofText(type, bytes, 0, bytes.length, decoder);
        if (result == UNREAD) {
            String quoted = RespException.quote(RespText.owning(type, bytes).asByteBuf(), 0);
            throw mismatch("the text " + quoted, decoder);
        }
        return result;
    }

    private Children children(RespAggregate parent) {
        return new Children(parent.type(), parent.isStreamed(), parent.childCount()) {
            @Override
            @Nullable
            Object get(int index, ReplyDecoder<?> decoder) {
                return ValueConverter.this.convert(parent.child(index), decoder);
            }

            @Override
            @Nullable
            Children aggregate(int index) {
                return parent.child(index).bare() instanceof RespAggregate child ? children(child) : null;
            }

            @Override
            ReplyDecoder.Elements elements(int first, int count) {
                RespValue[] part = new RespValue[count];
                Arrays.setAll(part, i -> parent.child(first + i));
                return new ReplyDecoder.Elements(children(new RespAggregate(RespType.ARRAY, false, part)), 0, count);
            }
        };
    }

    static IllegalStateException mismatch(String found, ReplyDecoder<?> decoder) {
        return new IllegalStateException("The reply has " + found + " where the decoder expects " + decoder + ".");
    }
}
