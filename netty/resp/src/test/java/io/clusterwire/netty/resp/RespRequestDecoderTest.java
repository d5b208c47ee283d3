package io.clusterwire.netty.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.resp.RespException;
import io.clusterwire.resp.RespException.Kind;
import io.clusterwire.resp.RespLimits;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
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
        }
    }

    @Test
    void shouldStopWithinAReadAndThenStopReading() {
        pipeline.onMessage = message -> decoder.pause();
        pipeline.receive("PING\r\nPING\r\n");
        assertThat(decoder.bufferedBytes()).isEqualTo(6);
        assertThat(pipeline.channel.config().isAutoRead()).isTrue();
        pipeline.receive("PING\r\n".repeat(11_000));
        assertThat(pipeline.seen).hasSize(1);
        assertThat(pipeline.channel.config().isAutoRead()).isFalse();

        pipeline.onMessage = message -> {};
        decoder.resume();
        pipeline.channel.runPendingTasks();
        assertThat(pipeline.seen).hasSize(11_002);
        assertThat(pipeline.channel.config().isAutoRead()).isTrue();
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
        AtomicInteger reads = new AtomicInteger();
        pipeline.channel.config().setAutoRead(false);
        pipeline.channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext context) {
                reads.incrementAndGet();
            }
        });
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
