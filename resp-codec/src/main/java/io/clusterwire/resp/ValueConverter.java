package io.clusterwire.resp;

import static io.clusterwire.resp.Conversions.UNREAD;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies a {@link ReplyDecoder} to a value, and reports what does not fit. Recursion is as deep as the decoder. */
final class ValueConverter {
    private ValueConverter() {}

    /**
     * Returns the result for a value.
     *
     * @param isOwned whether nobody else has the value, so that its arrays may become results
     */
    static @Nullable Object convert(RespValue value, ReplyDecoder<?> decoder, boolean isOwned) {
        ReplyDecoder<?> source = decoder.source;
        if (source != null) {
            return decoder.apply(convert(value, source, isOwned));
        }
        if (decoder.givesValue()) {
            return value;
        }
        RespValue bare = value.bare();
        if (bare.isNull()) {
            return null;
        }
        if (bare.isError()) {
            throw new ErrorReplyException(Objects.requireNonNull(ErrorReply.of(bare)));
        }
        if (bare instanceof RespAggregate == decoder.isScalar()) {
            throw mismatch(bare.type().toString(), decoder);
        }
        if (bare instanceof RespAggregate aggregate) {
            return aggregate(aggregate, decoder, isOwned);
        }
        if (bare instanceof RespText text) {
            // A status may be a shared constant.
            boolean isResult = isOwned && decoder == ReplyDecoder.BYTES && text.type() != RespType.SIMPLE_STRING;
            return isResult ? text.bytes() : text(text.type(), text.bytes(), decoder);
        }
        RespScalar scalar = (RespScalar) bare;
        if (scalar.type() == RespType.DOUBLE) {
            return text(RespType.DOUBLE, scalar.spelling(), decoder);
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
            throw mismatch(
                    "the text "
                            + RespException.quote(RespText.owning(type, bytes).asByteBuf(), 0),
                    decoder);
        }
        return result;
    }

    private static Object aggregate(RespAggregate aggregate, ReplyDecoder<?> decoder, boolean isOwned) {
        ReplyDecoder<?> first = decoder.elements;
        if (first == null) {
            return new ReplyDecoder.Elements(aggregate.children());
        }
        ReplyDecoder<?> second = decoder.values == null ? first : decoder.values;
        List<RespValue> children = aggregate.children();
        boolean pairs = aggregate.type() == RespType.ARRAY
                && first.isScalar()
                && !children.isEmpty()
                && isPair(children.get(0));
        if (decoder.values == null && first.isArray() && (aggregate.isPairs() || startsWithScalar(children))) {
            children = inPairs(children, decoder);
        }
        List<@Nullable Object> results = new ArrayList<>(pairs ? 2 * children.size() : children.size());
        for (RespValue child : children) {
            if (!pairs || child.isError()) {
                results.add(convert(child, results.size() % 2 == 0 ? first : second, isOwned));
            } else if (isPair(child) && child.bare() instanceof RespAggregate pair) {
                results.add(convert(pair.child(0), first, isOwned));
                results.add(convert(pair.child(1), second, isOwned));
            } else {
                throw mismatch("an array of pairs and other values", decoder);
            }
        }
        if (decoder.values == null) {
            return results;
        }
        requireEven(results, decoder);
        Map<@Nullable Object, @Nullable Object> map = Conversions.newMap(first, results.size() / 2);
        for (int i = 0; i < results.size(); i += 2) {
            map.put(results.get(i), results.get(i + 1));
        }
        return map;
    }

    private static boolean isPair(RespValue value) {
        return value.bare() instanceof RespAggregate array
                && array.type() == RespType.ARRAY
                && array.size() == 2
                && !array.isStreamed();
    }

    private static boolean startsWithScalar(List<RespValue> children) {
        RespValue first = children.isEmpty() ? RespScalar.NULL : children.get(0);
        return !first.type().isAggregate() && !first.isNull() && !first.isError();
    }

    private static List<RespValue> inPairs(List<RespValue> alternating, ReplyDecoder<?> decoder) {
        requireEven(alternating, decoder);
        List<RespValue> pairs = new ArrayList<>(alternating.size() / 2);
        for (int i = 0; i < alternating.size(); i += 2) {
            pairs.add(RespAggregate.array(alternating.get(i), alternating.get(i + 1)));
        }
        return pairs;
    }

    private static void requireEven(List<?> elements, ReplyDecoder<?> decoder) {
        if (elements.size() % 2 != 0) {
            throw mismatch("an odd number of elements", decoder);
        }
    }

    private static IllegalStateException mismatch(String found, ReplyDecoder<?> decoder) {
        return new IllegalStateException("The reply has " + found + " where the decoder expects " + decoder + ".");
    }
}
