package io.clusterwire.resp;

import io.clusterwire.testing.BufferShape;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** A result depends only on the reply and the decoder, and not on its length, its pieces or the entry point. */
class SameResultProperties {
    private static final List<BufferShape> SHAPES = List.of(
            BufferShape.HEAP,
            BufferShape.DIRECT,
            BufferShape.HEAP_SLICE,
            BufferShape.DIRECT_SLICE,
            BufferShape.READER_INDEX,
            BufferShape.COMPOSITE_OF_HALVES,
            BufferShape.OPAQUE);

    @Property(tries = 8000, seed = "1", shrinking = ShrinkingMode.OFF)
    void allEntryPointsAgree(@ForAll Random random) {
        StringBuilder text = new StringBuilder(new RandomReplies(random).reply(random.nextInt(4) == 0));
        if (random.nextInt(100) == 0) {
            // A stream keeps the reply as values from such a string on.
            text.insert(0, "*2\r\n$70000\r\n" + "1".repeat(70_000) + "\r\n");
        }
        int whole = text.length();
        text.append(random.nextBoolean() ? ":7\r\n+OK\r\n" : "");
        if (random.nextInt(4) == 0) {
            int at = random.nextBoolean() ? random.nextInt(Math.min(12, whole)) : whole - 1 - random.nextInt(3);
            text.setCharAt(at, "\r\n0-+$*:x\t".charAt(random.nextInt(10)));
        }
        int arrived = random.nextInt(6) == 0 ? Math.max(0, whole - 1 - random.nextInt(4)) : text.length();
        RespLimits limits = limits(random);
        int protocol = random.nextInt(8) == 0 ? 2 : 3;
        BufferShape shape = SHAPES.get(random.nextInt(SHAPES.size()));
        new EntryPoints(text.substring(0, arrived), limits, protocol)
                .assertSameOutcome(EntryPoints.anyDecoder(random), shape, random);
    }

    private static RespLimits limits(Random random) {
        RespLimits limits = RespLimits.DEFAULT;
        return switch (random.nextInt(20)) {
            case 0 -> limits.withBulk(random.nextInt(12));
            case 1 -> limits.withElements(random.nextInt(5));
            case 2 -> limits.withDepth(1 + random.nextInt(2));
            case 3 -> limits.withLine(random.nextInt(7));
            case 4 -> limits.withNumber(1 + random.nextInt(20));
            case 5 -> limits.withDoubleLine(1 + random.nextInt(5));
            default -> limits;
        };
    }
}
