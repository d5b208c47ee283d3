package io.clusterwire.netty.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespException.Kind;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.command.CommandTable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespRequestDecoderTest {
    private static final RespRequest PING = RespRequest.of("PING");

    private final RespRequestDecoder decoder = new RespRequestDecoder();
    private final Pipeline pipeline = new Pipeline(decoder);

    @AfterEach
    void close() {
        pipeline.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 1000})
    void shouldDecodeUpToTheFirstErrorHoweverTheBytesAreCut(int piece) {
        String valid = "*2\r\n$3\r\nget\r\n$2\r\n\r\n\r\n*0\r\n\r\nSET 'a b' \"\"\n*1\r\n";
        pipeline.receive(valid + ":1\r\nPING\r\n*x\r\n", piece);

        assertThat(pipeline.seen)
                .hasSize(3)
                .startsWith(RespRequest.of("get", "\r\n"), RespRequest.of("SET", "a b", ""));
        assertError(pipeline.seen.get(2), Kind.EXPECTED_DOLLAR, valid.length());
        assertThat(pipeline.memory()).isZero();
    }

    @Test
    void shouldRefuseALongArgumentBeforeAuthenticationByItsHeader() {
        decoder.authenticated(false);
        pipeline.receive("*1\r\n$16385\r\n");
        assertError(pipeline.seen.get(0), Kind.UNAUTH_BULK, 4);
    }

    @Test
    void shouldLiftTheLimitsForTheNextRequestOfTheSameRead() {
        decoder.authenticated(false);
        pipeline.onMessage = message -> decoder.authenticated(true);
        String large = "x".repeat(16385);
        pipeline.receive("AUTH p\r\n*1\r\n$16385\r\n" + large + "\r\n");
        assertThat(pipeline.seen).containsExactly(RespRequest.of("AUTH", "p"), RespRequest.of(large));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*1\r\n$5\r\nPINGS\r\n", "*9\r\n$4\r\nPING\r\n$"})
    void shouldLimitEachRequestAsAWhole(String fifteenBytes) {
        for (int piece : new int[] {1, 1000}) {
            try (Pipeline limited = new Pipeline(new RespRequestDecoder(RespLimits.DEFAULT, 14))) {
                limited.receive("*1\r\n$4\r\nPING\r\n".repeat(2) + fifteenBytes, piece);
                assertThat(limited.seen).hasSize(3).startsWith(PING, PING);
                assertError(limited.seen.get(2), Kind.BULK, 28);
            }
            try (Pipeline limited = new Pipeline(new RespRequestDecoder(RespLimits.DEFAULT.withReply(14)))) {
                limited.receive("*1\r\n$4\r\nPING\r\n".repeat(2) + fifteenBytes, piece);
                assertThat(limited.seen).hasSize(3).startsWith(PING, PING);
                assertError(limited.seen.get(2), Kind.LIMIT_REPLY, 28);
            }
        }
    }

    @Test
    void shouldStopWithinAReadAndThenStopReading() {
        AtomicInteger reads = countReads();
        pipeline.onMessage = message -> decoder.pause();
        pipeline.receive("PING\r\nPING\r\n");
        assertThat(decoder.bufferedBytes()).isEqualTo(6);
        assertThat(reads).hasValue(1);
        pipeline.receive("PING\r\n".repeat(11_000));
        assertThat(pipeline.seen).hasSize(1);
        assertThat(reads).hasValue(1);

        pipeline.onMessage = message -> {};
        decoder.resume();
        pipeline.channel.runPendingTasks();
        assertThat(pipeline.seen).hasSize(11_002);
        assertThat(reads).hasValue(2);
        assertThat(pipeline.channel.config().isAutoRead()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "while full", "in a handler"})
    void shouldLeaveAutoReadOffIfTheApplicationTurnsItOff(String when) {
        AtomicInteger reads = countReads();
        pipeline.channel.config().setAutoRead(!when.equals("before"));
        decoder.pause();
        pipeline.receive("PING\r\n".repeat(11_000));
        if (when.equals("while full")) {
            pipeline.channel.config().setAutoRead(false);
        }
        pipeline.onMessage = message -> pipeline.channel.config().setAutoRead(false);
        decoder.resume();
        pipeline.channel.runPendingTasks();
        assertThat(pipeline.seen).hasSize(11_000);
        assertThat(pipeline.channel.config().isAutoRead()).isFalse();
        assertThat(reads).hasValue(0);
    }

    @Test
    void shouldReadAfterAPauseOnlyIfTheApplicationIsWaitingForARequest() {
        AtomicInteger reads = countReads();
        pipeline.channel.config().setAutoRead(false);
        for (int expected : new int[] {0, 2}) {
            decoder.pause();
            pipeline.receive("P");
            decoder.resume();
            pipeline.channel.runPendingTasks();
            assertThat(reads).hasValue(expected);
            pipeline.channel.read();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "disconnect", "close nearer to the socket", "close that takes time", "discard"})
    void shouldPassOnNothingAfterARequestToClose(String how) {
        AtomicBoolean delayed = new AtomicBoolean(how.equals("close that takes time"));
        pipeline.channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
                if (!delayed.getAndSet(false)) {
                    super.close(context, promise);
                }
            }
        });
        pipeline.onMessage = message -> {
            Object unused = switch (how) {
                case "disconnect" -> pipeline.channel.pipeline().disconnect();
                case "close nearer to the socket" ->
                    pipeline.channel.pipeline().firstContext().close();
                case "discard" -> {
                    decoder.discardInput();
                    yield decoder;
                }
                default -> pipeline.channel.pipeline().close();
            };
        };
        pipeline.receive("QUIT\r\nFLUSHALL\r\n");
        if (pipeline.channel.isOpen()) {
            pipeline.receive("FLUSHDB\r\n");
            pipeline.channel.pipeline().remove(decoder);
        }
        assertThat(pipeline.seen).containsExactly(RespRequest.of("QUIT"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST / HTTP/1.1", "Host: localhost:6379", "hOsT:", "*1\r\n$4\r\npost", "'post'"})
    void shouldCloseAConnectionThatSendsHttp(String line) {
        pipeline.receive("HOST x\r\nposts\r\nhost;\r\nGET post\r\n" + line + "\r\n\r\nFLUSHALL\r\n");
        assertThat(pipeline.seen).hasSize(4).endsWith(RespRequest.of("GET", "post"));
        assertThat(pipeline.channel.isOpen()).isFalse();
    }

    @Test
    void shouldFindTheKeysOfARequestWithoutCopying() {
        CommandTable table = CommandTable.builtIn();
        RespRequest request = RespRequest.of("mset", "a", "1", "b", "2");
        assertThat(request.keys(table))
                .satisfiesExactly(
                        key -> assertThat(key).isSameAs(request.bytes(1)),
                        key -> assertThat(key).isSameAs(request.bytes(3)));
        assertThat(PING.keys(table)).isEmpty();
        assertThat(RespRequest.of("GET").keys(table)).isNull();
        assertThat(RespRequest.of("unknown", "a").keys(table)).isNull();
    }

    private AtomicInteger countReads() {
        AtomicInteger reads = new AtomicInteger();
        pipeline.channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext context) {
                reads.incrementAndGet();
            }
        });
        return reads;
    }

    @Test
    void shouldReportTheEndOfInputAfterWaitingRequests() {
        decoder.pause();
        pipeline.receive("PING\r\nPI");
        pipeline.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        decoder.resume();
        pipeline.channel.runPendingTasks();
        assertThat(pipeline.seen).containsExactly(PING, ChannelInputShutdownEvent.INSTANCE);
    }

    @Test
    void shouldReadOnDemandUntilARequestIsComplete() {
        AtomicInteger reads = countReads();
        pipeline.channel.config().setAutoRead(false);
        pipeline.receive("PING\r\n", 2);
        decoder.pause();
        pipeline.receive("PI");
        assertThat(reads).hasValue(2);
        assertThat(pipeline.channel.config().isAutoRead()).isFalse();
    }

    @Test
    void shouldPassOnTheRestWhenRemoved() {
        pipeline.onMessage = message -> {
            if (message.equals(PING)) {
                pipeline.channel.pipeline().remove(decoder);
            }
        };
        pipeline.receive("PING\r\nother\r\n");
        assertThat(pipeline.seen).containsExactly(PING, "other\r\n");
    }

    @Test
    void shouldAllocateInProportionToALongRequestAndGiveTheMemoryBack() {
        String piece = "x".repeat(1 << 16);
        int length = 64 << 20;
        pipeline.receive("*1\r\n$" + length + "\r\n");
        long allocated = 0;
        for (int sent = 0; sent < length; sent += piece.length()) {
            long before = pipeline.memory();
            pipeline.receive(piece);
            allocated += pipeline.memory() == before ? 0 : pipeline.memory();
        }
        pipeline.receive("\r\nPI");
        assertThat(((RespRequest) pipeline.seen.get(0)).bytes(0)).hasSize(length);
        assertThat(allocated).isLessThan(5L * length);
        assertThat(pipeline.memory()).isLessThan(1024);
    }

    @Test
    void shouldDescribeARequestWithoutItsArguments() {
        RespRequest request = RespRequest.of("azß\n", "secret");
        assertThat(request.name()).isEqualTo("AZß\n");
        assertThat(request.text(0)).isEqualTo("azß\n");
        assertThat(request)
                .hasToString("RespRequest[$\"az\\xc3\\x9f\\n\", size 2]")
                .hasSameHashCodeAs(RespRequest.of(request.arguments().clone()))
                .isNotEqualTo(PING);
        assertThatIllegalArgumentException().isThrownBy(() -> RespRequest.of(new String[0]));
        assertThatIllegalArgumentException().isThrownBy(() -> new RespRequestDecoder(RespLimits.DEFAULT, 0));
    }

    static void assertError(Object seen, Kind kind, long offset) {
        assertThat(seen).isInstanceOfSatisfying(RespException.class, error -> {
            assertThat(error.kind()).isEqualTo(kind);
            assertThat(error.offset()).isEqualTo(offset);
        });
    }
}
