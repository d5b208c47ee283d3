package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.PlainClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transfer keeps the key, its database and its expiry, or fails. */
class TransferLimitsTest extends ShardFixture {
    @ParameterizedTest
    @ValueSource(strings = {"1", "-1", "4294967296", "one"})
    void noKeyIsRestoredAfterARefusedSelect(String database) throws Exception {
        operator.write("SELECT " + database + "\r\n" + DurabilityTest.restore("b"));
        assertThat(operator.read()).startsWith("-ERR");
        assertThat(operator.read()).contains("only database 0");
        assertThat(operator.call("GET b")).isEqualTo("nil");

        operator.write((database.equals("1") ? "RESET" : "SELECT 0") + "\r\n" + DurabilityTest.restore("b"));
        operator.read();
        assertThat(operator.read()).isEqualTo("+OK");
    }

    @Test
    void aStoreWithItsOwnRestoreGetsNoKeyOfAnotherDatabase() throws Exception {
        PlainClient client = connect(serving(builder()));
        client.call("SELECT 1");
        assertThat(client.call("RESTORE-ASKING b 0 payload")).contains("only database 0");
    }

    @Test
    void migrateToAnotherDatabaseSendsNoKey() throws Exception {
        from.put("b", "1");
        openSlot();
        assertThat(operator.call(migrate("b").replace(" 0 60000", " 4294967296 60000")))
                .contains("out of range");
        assertThat(from.values).containsKey("b");
        assertThat(to.values).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MAX_VALUE, Long.MAX_VALUE - 1, Long.MAX_VALUE - 100_000})
    void theLatestExpiryArrivesExactly(long expiry) throws Exception {
        from.values.put("b", StoredValue.ofString(new byte[0]).withExpiry(expiry));
        openSlot();
        CompletableFuture<Boolean> stalled =
                new CompletableFuture<Boolean>().completeOnTimeout(true, 50, TimeUnit.MILLISECONDS);
        target.pauseWrites(stalled);

        assertThat(operator.call(migrate("b").replace("KEYS", "REPLACE KEYS"))).isEqualTo("+OK");

        assertThat(to.values.get("b").expiresAt()).isEqualTo(expiry);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " KEYS "})
    void theEmptyKeyMoves(String form) throws Exception {
        from.put("", "1");
        ask(target, "CLUSTER SETSLOT 0 IMPORTING " + SOURCE);

        assertThat(operator.call("MIGRATE 127.0.0.1 " + target.address().getPort() + "  0 " + Long.MAX_VALUE + form))
                .isEqualTo("+OK");

        assertThat(to.values).containsOnlyKeys("");
        assertThat(from.values).isEmpty();
    }
}
