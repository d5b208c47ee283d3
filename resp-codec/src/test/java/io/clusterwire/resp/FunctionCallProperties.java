package io.clusterwire.resp;

import static io.clusterwire.resp.ReplyDecoder.BYTES;
import static io.clusterwire.resp.ReplyDecoder.LONG;
import static io.clusterwire.resp.ReplyDecoder.STRING;
import static io.clusterwire.resp.ReplyDecoder.VALUE;
import static io.clusterwire.resp.ReplyDecoder.arrayOf;
import static io.clusterwire.resp.ReplyDecoder.listOf;
import static io.clusterwire.resp.ReplyDecoder.mapOf;
import static io.clusterwire.resp.ReplyDecoder.tupleOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Reading in one pass gives the results, exceptions and calls of functions that {@code arrayOf} gives for a value. */
class FunctionCallProperties {
    private static final List<String> UNUSUAL =
            List.of("_ ", "$-1 ", "*-1 ", "-ERR ", "*0 ", "%0 ", "+x ", "$? ;1 1 ;0 ", "*2 :1 :2 ");

    /** Two decoders that must agree, and replies that mostly fit them. A space stands for CR LF. */
    private record Shape(ReplyDecoder<?> tuples, ReplyDecoder<?> arrays, Supplier<String> reply) {}

    private final List<Object> calls = new ArrayList<>();
    private Random random;
    private int throwingCall;

    @Property(tries = 1000, seed = "1", shrinking = ShrinkingMode.OFF)
    void tuplesAgreeWithArraysAtEverySplit(@ForAll Random source) {
        random = source;
        throwingCall = random.nextInt(30);
        Shape shape = shape(1 + random.nextInt(2));
        String reply = shape.reply.get();
        byte[] bytes = reply.replace(" ", "\r\n").getBytes(ISO_8859_1);
        String what = shape.tuples + " of " + reply;
        RespValue value = VALUE.decode(bytes);
        Object expected = outcome(() -> shape.arrays.decode(value));
        assertThat(outcome(() -> shape.tuples.decode(value))).as(what).isEqualTo(expected);
        assertThat(outcome(() -> shape.tuples.decode(bytes))).as(what).isEqualTo(expected);
        RespReader reader = new RespReader();
        ByteBuf in = Unpooled.wrappedBuffer(bytes);
        for (int split = 0; split < bytes.length; split++) {
            in.setIndex(0, split);
            Object actual = outcome(() -> reader.tryRead(in, shape.tuples, early -> {})
                    ? "too early"
                    : reader.read(in.writerIndex(bytes.length), shape.tuples));
            assertThat(actual).as(what).isEqualTo(expected);
        }
    }

    /** Messages are compared without the name of the decoder, and the expected size, which only a tuple knows. */
    private Object outcome(Callable<Object> read) {
        calls.clear();
        Object result = EntryPoints.outcome(read);
        return Arrays.asList(
                result instanceof EntryPoints.Refusal refusal
                        ? refusal.exception()
                                .replaceAll("expects (an array|\\w+Of).*", "")
                                .replaceAll("at least \\d+", "more")
                        : result,
                List.copyOf(calls));
    }

    private Object call(Object... arguments) {
        Object result = EntryPoints.outcome(() -> Arrays.asList(arguments));
        calls.add(result);
        if (calls.size() == throwingCall) {
            throw new IllegalArgumentException("from the function");
        }
        return calls.size() % 7 == 0 ? null : result;
    }

    private Shape shape(int levels) {
        Shape shape = levels == 0 ? scalar() : aggregate(shape(random.nextInt(levels)), shape(levels - 1), scalar());
        Supplier<String> reply = () -> (random.nextInt(40) == 0 ? "|1 +k +v " : "")
                + (random.nextInt(15) == 0 ? UNUSUAL.get(random.nextInt(UNUSUAL.size())) : shape.reply.get());
        return random.nextBoolean()
                ? new Shape(shape.tuples, shape.arrays, reply)
                : new Shape(shape.tuples.map(x -> call(x)), shape.arrays.map(x -> call(x)), reply);
    }

    private Shape scalar() {
        ReplyDecoder<?> decoder = List.of(STRING, BYTES, LONG, VALUE).get(random.nextInt(4));
        return new Shape(decoder, decoder, () -> (random.nextBoolean() ? ":" : "$1 ") + random.nextInt(3) + " ");
    }

    private Shape aggregate(Shape a, Shape b, Shape c) {
        ReplyDecoder<?> second = random.nextInt(8) == 0 ? b.arrays : b.tuples;
        Shape two = new Shape(
                tupleOf(a.tuples, second, this::call),
                arrayOf(all -> call(all.get(0, a.arrays), all.get(1, b.arrays))),
                () -> children(about(2), a, b));
        Shape three = new Shape(
                tupleOf(a.tuples, b.tuples, c.tuples, this::call),
                arrayOf(all -> call(all.get(0, a.arrays), all.get(1, b.arrays), all.get(2, c.arrays))),
                () -> children(about(3), a, b, c));
        Supplier<String> pairs = () ->
                random.nextBoolean() ? children(random.nextInt(3), two) : children(about(2 * random.nextInt(3)), a, b);
        return switch (random.nextInt(8)) {
            case 0 -> two;
            case 1 -> three;
            case 2 -> new Shape(listOf(three.tuples), listOf(three.arrays), pairs);
            case 3, 4 -> new Shape(listOf(two.tuples), listOf(two.arrays), pairs);
            case 5, 6 -> new Shape(mapOf(a.tuples, b.tuples), mapOf(a.arrays, b.arrays), pairs);
            default -> new Shape(listOf(b.tuples), listOf(b.arrays), () -> children(random.nextInt(4), b));
        };
    }

    private int about(int count) {
        return random.nextInt(8) == 0 ? random.nextInt(6) : count;
    }

    private String children(int count, Shape... shapes) {
        char type = "****~%".charAt(random.nextInt(count % 2 == 0 ? 6 : 5));
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < count; i++) {
            out.append(random.nextInt(60) == 0 ? ">1 +push " : "").append(shapes[i % shapes.length].reply.get());
        }
        return type + (random.nextInt(20) == 0 ? "? " + out + ". " : (type == '%' ? count / 2 : count) + " " + out);
    }
}
