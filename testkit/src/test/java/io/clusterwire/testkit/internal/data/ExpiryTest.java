package io.clusterwire.testkit.internal.data;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Expired keys at primaries and replicas, and the commands for them in the replication stream. */
class ExpiryTest {
    private final List<String> effects = new ArrayList<>();
    private final Keyspace keyspace = new Keyspace();
    private final DataCommands commands = new DataCommands(
            keyspace,
            command -> effects.add(Arrays.stream(command)
                    .map(word -> new String(word, US_ASCII))
                    .collect(Collectors.joining(" "))));

    private String run(long now, String line) {
        String[] words = line.split(" ");
        ByteBuf reply = Unpooled.buffer();
        commands.execute(
                words[0],
                Arrays.stream(words).map(word -> word.getBytes(US_ASCII)).toArray(byte[][]::new),
                now,
                new RespWriter().wrap(reply));
        return reply.toString(US_ASCII).strip();
    }

    @Test
    void relativeTimesBecomeAbsoluteForReplicas() {
        run(1000, "set a 1 ex 2");
        run(1000, "setex a 2 1");
        run(1000, "expire a 3");
        run(1000, "getex a px 5");
        run(1000, "set a 1 keepttl get");
        run(1000, "incrbyfloat a 1.5");
        run(1000, "getex a exat 1");
        assertThat(effects)
                .containsExactly(
                        "SET a 1 PXAT 3000",
                        "SET a 1 PXAT 3000",
                        "PEXPIREAT a 4000",
                        "PEXPIREAT a 1005",
                        "SET a 1 KEEPTTL",
                        "SET a 2.5 KEEPTTL",
                        "DEL a");
    }

    @Test
    void commandsWithoutEffectAreNotTold() {
        run(1000, "set a 1 xx");
        run(1000, "del a b");
        run(1000, "expire a 5");
        run(1000, "getdel a");
        run(1000, "get a");
        run(1000, "incr a b");
        assertThat(effects).isEmpty();
    }

    @Test
    void primaryDeletesKeyOneMillisecondAfterItsTime() {
        run(1000, "set a 1 px 10");
        effects.clear();
        assertThat(run(1010, "exists a")).isEqualTo(":1");
        assertThat(run(1011, "exists a")).isEqualTo(":0");
        assertThat(effects).containsExactly("DEL a");
        assertThat(keyspace.size()).isZero();
    }

    @Test
    void replicaHidesExpiredKeyUntilPrimaryDeletesIt() {
        commands.replica(true);
        run(0, "SET a 1 PXAT 10".replace("SET", "set"));
        assertThat(run(11, "get a")).isEqualTo("$-1");
        assertThat(run(11, "dbsize")).isEqualTo(":1");
        assertThat(run(0, "append a 2")).isEqualTo(":2"); // The primary did that before the key expired.
    }

    @Test
    void scanDeletesExpiredKeysOnlyAtAPrimary() {
        run(1000, "set a 1 px 10");
        run(1000, "set b 1");
        effects.clear();
        String onlyB = "*2\r\n$1\r\n0\r\n*1\r\n$1\r\nb";
        commands.replica(true);
        assertThat(run(1011, "scan 0")).isEqualTo(onlyB);
        assertThat(keyspace.size()).isEqualTo(2);
        commands.replica(false);
        assertThat(run(1011, "scan 0")).isEqualTo(onlyB);
        assertThat(keyspace.size()).isEqualTo(1);
        assertThat(effects).containsExactly("DEL a");
    }

    @Test
    void expiredKeysThatNobodyReadsAreDeletedInSteps() {
        for (int i = 0; i < 1000; i++) {
            run(1000, "set key" + i + " 1" + (i % 2 == 0 ? " px 10" : ""));
        }
        effects.clear();
        commands.removeExpired(1011, 100);
        assertThat(keyspace.size()).isBetween(800, 999);
        for (int i = 0; i < 20; i++) {
            commands.removeExpired(1011, 100);
        }
        assertThat(keyspace.size()).isEqualTo(500);
        assertThat(effects).hasSize(500).allMatch(effect -> effect.startsWith("DEL key"));
    }

    @Test
    void keysOfRemovedSlotAreDeletedAtReplicas() {
        run(1000, "mset {t}a 1 {t}b 2 c 3");
        effects.clear();
        commands.removeSlot(SlotHash.slot("t"));
        assertThat(effects).containsExactlyInAnyOrder("DEL {t}a", "DEL {t}b");
        assertThat(keyspace.size()).isEqualTo(1);
    }

    @Test
    void randomKeyFindsOnlyLivingKey() {
        assertThat(run(1000, "randomkey")).isEqualTo("$-1");
        run(1000, "set a 1 px 10");
        run(1000, "set b 1");
        for (int now = 2000; now < 2100; now++) {
            assertThat(run(now, "randomkey")).isEqualTo("$1\r\nb");
        }
    }
}
