package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.resp.RespLimits;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ClientOptionsTest {
    private static final Duration MILLISECOND = Duration.ofMillis(1);

    /** Each change copies the options that were set before it. */
    @Test
    void keepsWhatWasSetBefore() {
        RespLimits limits = RespLimits.DEFAULT.withDepth(3);
        ClientOptions options = ClientOptions.DEFAULT
                .withProtocol(2)
                .withPassword("app", "secret")
                .withName("me")
                .withDatabase(4)
                .withSetup("CLIENT", "TRACKING", "ON")
                .withSetup("CLIENT", "NO-TOUCH", "ON")
                .withConnectionsPerNode(5)
                .withReadRule(ReadRule.NEAR_NODE)
                .withZone("z")
                .withResendRule(ResendRule.NEVER)
                .withOrder(false)
                .withMaxUnfinishedCommands(6)
                .withMaxUnfinishedPerNode(7)
                .withMaxUnfinishedBytes(8)
                .withLimits(limits)
                .withTimeout(MILLISECOND);

        assertThat(options.withProtocol(3))
                .returns(3, ClientOptions::protocol)
                .returns("app", ClientOptions::user)
                .returns("secret", ClientOptions::password)
                .returns("me", ClientOptions::name)
                .returns(4, ClientOptions::database)
                .returns(
                        List.of(List.of("CLIENT", "TRACKING", "ON"), List.of("CLIENT", "NO-TOUCH", "ON")),
                        ClientOptions::setup)
                .returns(5, ClientOptions::connectionsPerNode)
                .returns(ReadRule.NEAR_NODE, ClientOptions::readRule)
                .returns("z", ClientOptions::zone)
                .returns(ResendRule.NEVER, ClientOptions::resendRule)
                .returns(false, ClientOptions::isOrdered)
                .returns(OptionalInt.of(6), ClientOptions::maxUnfinishedCommands)
                .returns(OptionalInt.of(7), ClientOptions::maxUnfinishedPerNode)
                .returns(OptionalLong.of(8), ClientOptions::maxUnfinishedBytes)
                .returns(limits, ClientOptions::limits)
                .returns(MILLISECOND, ClientOptions::timeout);
        assertThat(options.protocol()).as("the original").isEqualTo(2);
    }

    @Test
    void keepsWhatWasSetBeforeForOneCommand() {
        InetSocketAddress node = InetSocketAddress.createUnresolved("a", 1);
        CallOptions options = CallOptions.DEFAULT
                .withResendRule(ResendRule.ALWAYS)
                .withoutWrites()
                .withSlot(0)
                .withNode(node)
                .withAwaited(true)
                .withTimeout(MILLISECOND);

        assertThat(options.withSlot(16383))
                .returns(ResendRule.ALWAYS, CallOptions::resendRule)
                .returns(true, CallOptions::isWithoutWrites)
                .returns(16383, CallOptions::slot)
                .returns(node, CallOptions::node)
                .returns(true, CallOptions::isAwaited)
                .returns(MILLISECOND, CallOptions::timeout);
        assertThat(options.toString()).contains("timeout=PT0.001S", "slot=0", "awaited=true");
        assertThat(options.slot()).as("the original").isZero();
    }

    @Test
    void rejectsValuesBelowTheLeast() {
        assertRejected("protocol: 1 (expected: 2 or 3)", options -> options.withProtocol(1));
        assertRejected("protocol: 4 (expected: 2 or 3)", options -> options.withProtocol(4));
        assertRejected("database: -1 (expected: >= 0)", options -> options.withDatabase(-1));
        assertRejected("connectionsPerNode: 0 (expected: >= 1)", options -> options.withConnectionsPerNode(0));
        assertRejected("maxUnfinishedCommands: 0 (expected: >= 1)", options -> options.withMaxUnfinishedCommands(0));
        assertRejected("maxUnfinishedPerNode: 0 (expected: >= 1)", options -> options.withMaxUnfinishedPerNode(0));
        assertRejected("maxUnfinishedBytes: 0 (expected: >= 1)", options -> options.withMaxUnfinishedBytes(0));
        assertRejected("setup: no words (expected: a command)", ClientOptions::withSetup);
        assertRejected(
                "timeout: PT0.000999999S (expected: 1 ms or more)",
                options -> options.withTimeout(MILLISECOND.minusNanos(1)));
        ThrowingCallable noSlot = () -> CallOptions.DEFAULT.withSlot(16384);
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(noSlot);
    }

    private static void assertRejected(String message, UnaryOperator<ClientOptions> change) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> change.apply(ClientOptions.DEFAULT))
                .withMessage(message);
    }

    @Test
    void printsNoSecret() {
        ClientOptions options = ClientOptions.DEFAULT
                .withPassword("app", "secret")
                .withSetup("AUTH", "secret")
                .withOptionalSetup("AUTH", "secret")
                .withMaxUnfinishedPerNode(7);

        assertThat(options.toString())
                .contains("user=app", "maxUnfinishedPerNode=7", "maxUnfinishedBytes=default")
                .doesNotContain("secret");
    }

    @Test
    void acceptsTheLeastValues() {
        ClientOptions least = ClientOptions.DEFAULT
                .withDatabase(0)
                .withConnectionsPerNode(1)
                .withMaxUnfinishedCommands(1)
                .withMaxUnfinishedPerNode(1)
                .withMaxUnfinishedBytes(1);
        assertThat(List.of(
                        least.database(),
                        least.connectionsPerNode(),
                        least.maxUnfinishedCommands().orElseThrow(),
                        least.maxUnfinishedPerNode().orElseThrow()))
                .containsExactly(0, 1, 1, 1);
    }
}
