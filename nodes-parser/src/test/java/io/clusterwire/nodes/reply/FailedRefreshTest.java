package io.clusterwire.nodes.reply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.clusterwire.nodes.TopologyException;
import io.clusterwire.resp.RespException;
import io.clusterwire.slot.SlotTable;
import io.clusterwire.testing.Allocation;
import io.clusterwire.testing.BufferShape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link SlotTableReader} leaves in the buffer if it throws. */
class FailedRefreshTest {
    private static final String ENTRIES = entry(0, "a", 1) + entry(1, "b", 2) + entry(2, "a", 1) + entry(3, "c", 3);
    private static final String NEXT_REPLY = "$1\r\nA\r\n";

    private final SlotTable<Integer> table = new SlotTable<>();
    private final List<Integer> calls = new ArrayList<>();
    private int failingPort;

    private static String entry(int slot, String host, int port) {
        return "*3\r\n:%s\r\n:%s\r\n*2\r\n$%s\r\n%s\r\n:%s\r\n".formatted(slot, slot, host.length(), host, port);
    }

    static Stream<Throwable> failures() {
        return Stream.of(
                new IllegalStateException(),
                new UnknownHostException(),
                new AssertionError(),
                new RespException(RespException.Kind.CRLF, 0, "of another connection"));
    }

    /** Its function throws for {@link #failingPort}, or returns null without a failure. */
    private SlotTableReader<Integer> reader(Throwable failure) {
        return new SlotTableReader<>(nodes -> {
            Integer port = nodes.get(0).endpoint().port();
            calls.add(port);
            return port == failingPort ? throwOrNull(failure) : port;
        });
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> Integer throwOrNull(Throwable failure) throws E {
        if (failure != null) {
            throw (E) failure;
        }
        return null;
    }

    @ParameterizedTest
    @NullSource
    @MethodSource("failures")
    void shouldConsumeTheWholeReplyIfTheFunctionFails(Throwable failure) {
        for (String reply : List.of("*4\r\n" + ENTRIES, "*?\r\n" + ENTRIES + ".\r\n")) {
            for (BufferShape shape : List.of(BufferShape.HEAP_SLICE, BufferShape.DIRECT)) {
                ByteBuf in = shape.of((reply + NEXT_REPLY).getBytes(UTF_8));
                for (int port = 1; port <= 3; port++) {
                    for (int split = 0; split < reply.length(); split++) {
                        SlotTableReader<Integer> reader = reader(failure);
                        assertFails(reader, in, split, port, failure);
                        assertRefreshes(reader, in);
                        assertFails(reader, in, split, port, failure); // Known entries take the fast path.
                    }
                }
                in.release();
            }
        }
    }

    private void assertFails(SlotTableReader<Integer> reader, ByteBuf in, int split, int port, Throwable failure) {
        int end = in.writerIndex();
        failingPort = port;
        calls.clear();
        reader.begin(table.draft());

        assertThat(reader.read(in.setIndex(0, split))).isFalse();
        Throwable thrown = catchThrowable(() -> reader.read(in.writerIndex(end)));

        if (failure == null) {
            assertThat(thrown).isInstanceOf(NullPointerException.class);
        } else {
            assertThat(thrown).isSameAs(failure);
        }
        assertThat(in.toString(UTF_8)).isEqualTo(NEXT_REPLY);
        assertThat(calls).isEqualTo(List.of(1, 2, 3).subList(0, port));
    }

    private void assertRefreshes(SlotTableReader<Integer> reader, ByteBuf in) {
        failingPort = 0;
        SlotTable.Draft<Integer> draft = table.draft();
        reader.begin(draft);
        assertThat(reader.read(in.readerIndex(0))).isTrue();
        assertThat(Stream.of(0, 1, 2, 3).map(draft::get)).containsExactly(1, 2, 1, 3);
    }

    @Test
    void shouldNotParseKnownEntriesAgainAfterAFailure() {
        StringBuilder reply = new StringBuilder("*30\r\n");
        for (int port = 1; port <= 30; port++) {
            reply.append(entry(port, "a", port));
        }
        ByteBuf in = Unpooled.copiedBuffer(reply, UTF_8);
        RuntimeException failure = new IllegalStateException();
        SlotTableReader<Integer> reader = new SlotTableReader<>(nodes -> throwOrNull(failure));

        assertThat(Allocation.bytesPerCall(() -> {
                    reader.begin(table.draft());
                    assertSame(failure, catchThrowable(() -> reader.read(in.readerIndex(0))));
                }))
                .isLessThan(256);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@", ":1\r\n"})
    void shouldReportAMalformedRestTogetherWithTheFailure(String rest) {
        Throwable failure = new IllegalStateException("no owner");
        failingPort = 1;
        SlotTableReader<Integer> reader = reader(failure);
        reader.begin(table.draft());

        assertThatThrownBy(() -> reader.read(Unpooled.copiedBuffer("*5\r\n" + ENTRIES + rest, UTF_8)))
                .isInstanceOfAny(RespException.class, TopologyException.class)
                .hasSuppressedException(failure);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-LOADING\r\n", "!7\r\nLOADING\r\n"})
    void shouldConsumeAnErrorReply(String error) {
        ByteBuf in = Unpooled.copiedBuffer(error + NEXT_REPLY, UTF_8);
        SlotTableReader<Integer> reader = reader(null);
        reader.begin(table.draft());

        assertThatThrownBy(() -> reader.read(in)).isInstanceOf(TopologyException.class);
        assertThat(in.toString(UTF_8)).isEqualTo(NEXT_REPLY);
    }

    @Test
    void shouldLearnTheOtherShardsWithTheFunctionOfTheJavadoc() {
        InetSocketAddress noAddress = InetSocketAddress.createUnresolved("?", 0);
        Map<InetSocketAddress, InetSocketAddress> known = new HashMap<>();
        SlotTableReader<InetSocketAddress> reader = new SlotTableReader<>(nodes -> {
            InetSocketAddress address =
                    nodes.get(0).endpoint().resolve("queried", false).orElse(noAddress);
            return known.computeIfAbsent(address, first -> first);
        });
        var draft = new SlotTable<InetSocketAddress>().draft();
        reader.begin(draft);

        assertThat(reader.read(Unpooled.copiedBuffer("*2\r\n" + entry(0, "", 0) + entry(1, "b", 2), UTF_8)))
                .isTrue();
        assertThat(draft.get(0)).isSameAs(noAddress);
        assertThat(draft.get(1)).isEqualTo(InetSocketAddress.createUnresolved("b", 2));
    }
}
