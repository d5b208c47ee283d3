package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Allocation;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.AsciiString;
import io.netty.util.ResourceLeakDetector;
import java.nio.CharBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is allocated per command or reply, on buffers of every kind; run a second time without escape analysis. */
class RespWriterAllocationTest {
    private static final int CAPACITY = 16_384;
    private static final byte[] SMALL = "0123456789abcdef".getBytes(UTF_8);
    private static final byte[] BIG = "0123456789abcdef".repeat(64).getBytes(UTF_8);

    private static final String LONG_TEXT = "a".repeat(4500) + "北".repeat(100);

    /** A buffer watched for leaks allocates with every access. */
    private static final ResourceLeakDetector.Level LEVEL = ResourceLeakDetector.getLevel();

    @BeforeAll
    static void stopWatchingForLeaks() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }

    @AfterAll
    static void watchForLeaksAgain() {
        ResourceLeakDetector.setLevel(LEVEL);
    }

    static Stream<ByteBuf> destinations() {
        CompositeByteBuf composite = Unpooled.compositeBuffer();
        composite.addComponent(true, Unpooled.buffer(CAPACITY / 2).writeZero(CAPACITY / 2));
        composite.addComponent(true, Unpooled.directBuffer(CAPACITY / 2).writeZero(CAPACITY / 2));
        return Stream.of(
                Unpooled.buffer(CAPACITY),
                Unpooled.directBuffer(CAPACITY),
                ByteBufAllocator.DEFAULT.directBuffer(CAPACITY),
                composite,
                BufferShape.OPAQUE.of(new byte[CAPACITY]));
    }

    static Stream<ByteBuf> sources() {
        return Stream.of(
                BufferShape.HEAP.of(BIG),
                BufferShape.DIRECT.of(BIG),
                BufferShape.DIRECT_SLICE.of(BIG),
                ByteBufAllocator.DEFAULT.directBuffer().writeBytes(BIG),
                BufferShape.COMPOSITE_OF_HALVES.of(BIG),
                BufferShape.OPAQUE.of(BIG));
    }

    @ParameterizedTest
    @MethodSource("destinations")
    void commands(ByteBuf out) {
        RespWriter writer = new RespWriter();
        assertThat(Allocation.bytesPerCall(() -> writer.wrap(out.clear())
                        .command(7)
                        .argument(LONG_TEXT)
                        .argument("SET")
                        .argument(SMALL)
                        .argument(BIG)
                        .argument("é")
                        .argument(-1234567L)
                        .argument(0.1)))
                .isZero();
    }

    @ParameterizedTest
    @MethodSource("destinations")
    @SuppressWarnings("UnnecessaryStringBuilder") // The class of the text matters.
    void textOfEveryClass(ByteBuf out) {
        RespWriter writer = new RespWriter();
        CharSequence[] texts = {"key", "北😀", new StringBuilder("é"), new AsciiString("k"), CharBuffer.wrap("ключ")};
        assertThat(Allocation.bytesPerCall(() -> {
                    for (CharSequence text : texts) {
                        writer.wrap(out.clear()).command(1).argument(text).simpleString(text);
                    }
                }))
                .isZero();
    }

    @ParameterizedTest
    @MethodSource("destinations")
    void copiesFromBuffers(ByteBuf out) {
        RespWriter writer = new RespWriter();
        sources()
                .forEach(source -> assertThat(Allocation.bytesPerCall(() -> writer.wrap(out.clear())
                                .command(2)
                                .argument(source, 0, BIG.length)
                                .argument(source, 1, 16)
                                .protocol(3)
                                .bulkString(source, 0, BIG.length)
                                .verbatimString("txt", source, 0, BIG.length)
                                .encoded(source, 0, BIG.length)))
                        .as(source.toString())
                        .isZero());
    }

    @ParameterizedTest
    @FieldSource("PROTOCOLS")
    void replies(int protocol) {
        destinations().forEach(out -> {
            RespWriter writer = new RespWriter();
            assertThat(Allocation.bytesPerCall(() -> writer.wrap(out.clear())
                            .protocol(protocol)
                            .map(4)
                            .bulkString("some key")
                            .integer(123456789012345678L)
                            .simpleString("OK")
                            .array(5)
                            .nullValue()
                            .nullArray()
                            .booleanValue(true)
                            .doubleValue(1.2345678e-9)
                            .error("ERR wrong")
                            .push(1)
                            .bulkString(SMALL)
                            .set(0)
                            .verbatimString("txt", "text é")))
                    .as(out.toString())
                    .isZero();
        });
    }

    @ParameterizedTest
    @MethodSource("destinations")
    void nestedValues(ByteBuf out) {
        RespWriter writer = new RespWriter();
        RespValue entries =
                RespValue.parse("*[" + "*[$\"1-0\", %{+\"field\" => *[:1, $\"value\"]}], ".repeat(20) + "nil]");
        assertThat(Allocation.bytesPerCall(() -> writer.wrap(out.clear()).value(entries)))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"|{+\"ttl\" => :1} $\"value\"", "*[*[*[*[*[*[*[*[:1]]]]]]]]"})
    void shouldAllocateNoMoreForManyAttributedOrDeepChildrenThanForOne(String child) {
        ByteBuf out = Unpooled.buffer(CAPACITY);
        RespWriter writer = new RespWriter().protocol(3);
        RespValue many = RespValue.parse("*[" + (child + ", ").repeat(100) + "nil]");
        assertThat(Allocation.bytesPerCall(() -> writer.wrap(out.clear()).value(many)))
                .isLessThan(200);
        assertThat(new RespValueReader(push -> {}).next(out)).isEqualTo(many);
    }

    static final int[] PROTOCOLS = {2, 3};
}
