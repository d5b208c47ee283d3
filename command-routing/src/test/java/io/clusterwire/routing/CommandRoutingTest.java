package io.clusterwire.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.routing.CommandRouting.Target;
import io.clusterwire.routing.CommandRouting.Use;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Allocation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandRoutingTest {
    private final Commands commands = new Commands();
    private int result;

    @ParameterizedTest
    @CsvSource({
        "GET k, SLOT",
        "MGET {a}1 {a}2, SLOT",
        "SUNION {a}1 {a}2, SLOT",
        "EVAL s 1 k, SLOT",
        "SSUBSCRIBE c, SLOT",
        "CLUSTERSCAN 0, SLOT",
        "MGET a b, SLOTS",
        "MSET a 1 b 2, SLOTS",
        "MSETEX 2 a 1 b 2 EX 10, SLOTS",
        "DEL a b, SLOTS",
        "SUNION a b, CROSS_SLOT",
        "MSETNX a 1 b 2, CROSS_SLOT",
        "MSETEX 2 a 1 b 2 NX, CROSS_SLOT",
        "MSETEX 2 a 1 b 2 EX 10 xx, CROSS_SLOT",
        "MSET a 1 b, CROSS_SLOT",
        "SSUBSCRIBE a b, CROSS_SLOT",
        "RENAME a b, CROSS_SLOT",
        "PUBLISH c m, SLOT",
        "PUBLISH c, ANY_NODE",
        "CLUSTER INFO, ANY_NODE",
        "EVAL s 0, ANY_NODE",
        "GET, ANY_NODE",
        "ZUNION 0 a, ANY_NODE",
        "DBSIZE, ALL_PRIMARIES",
        "FLUSHALL, ALL_PRIMARIES",
        "SCRIPT KILL, ALL_PRIMARIES",
        "SCRIPT LOAD x, ALL_NODES",
        "PUBSUB NUMSUB c, ALL_NODES",
        "CLUSTER COUNTKEYSINSLOT 16383, SLOT",
        "CLUSTER COUNTKEYSINSLOT 16384, ANY_NODE",
        "CLUSTER GETKEYSINSLOT 0 10, SLOT",
        "CLUSTER GETKEYSINSLOT -1 10, ANY_NODE",
        "CLUSTER COUNTKEYSINSLOT, ANY_NODE",
        "PUBSUB SHARDCHANNELS, ALL_NODES",
        "PUBSUB NUMPAT, NAMED_NODE",
        "PHPATHCOUNT k, SLOT",
        "PHPATHDEL k p, SLOT",
        "PHPATHEXISTS k p, SLOT",
        "PHPATHSCAN k 0, SLOT",
        "CONFIG SET a b, ALL_NODES",
        "SCAN 0, NAMED_NODE",
        "HOTKEYS GET, NAMED_NODE",
        "SHUTDOWN, NAMED_NODE",
        "failover ABORT, NAMED_NODE",
        "DEBUG SLEEP 1, NAMED_NODE",
        "CLIENT PAUSE 10, NAMED_NODE",
        "CLIENT KILL TYPE normal, NAMED_NODE",
        "CLIENT LIST, ANY_NODE",
        "CLIENT, ANY_NODE",
        "CLUSTER FORGET x, NAMED_NODE",
        "CLUSTER FLUSHSLOT 1, NAMED_NODE",
        "CLUSTER SET-CONFIG-EPOCH 1, NAMED_NODE",
        "MODULE UNLOAD x, NAMED_NODE",
        "MODULE LIST, ANY_NODE",
        "ACL LOG RESET, NAMED_NODE",
        "ACL LOG, ANY_NODE",
        "FT.CONFIG SET a b, NAMED_NODE",
        "BGSAVE, ALL_PRIMARIES",
        "MOD.SEARCH i q, UNKNOWN",
        "FT.SEARCH i q, ANY_NODE",
        "FT.CURSOR READ i 1, NAMED_NODE",
    })
    void aCommandIsForTheNodesOfItsKeysOrItsPolicy(String line, Target expected) {
        assertThat(commands.route(line)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "GET user:{42}:name, 42",
        "CLUSTERSCAN 0, 0",
        "CLUSTERSCAN 0-{06S}-0, 06S",
        "SPUBLISH news m, news",
        "PUBLISH news m, news",
        "CLUSTER GETKEYSINSLOT 3300 10, b",
        "XREAD COUNT 1 STREAMS s 0, s",
    })
    void theSlotIsThatOfTheKeys(String line, String key) {
        commands.route(line);
        assertThat(commands.routing.slot()).isEqualTo(SlotHash.slot(key));
    }

    @Test
    void theCursorOfAClusterScanSelectsTheNode() {
        commands.route("CLUSTERSCAN 0");
        assertThat(commands.routing.slot()).isEqualTo(13907);
        commands.route("CLUSTERSCAN 0-{06S}-0");
        assertThat(commands.routing.slot()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING", "DEL a b", "SUNION a b", "NOSUCH k"})
    void withoutOneSlotThereIsNone(String line) {
        commands.route("GET k");
        commands.route(line);
        assertThat(commands.routing.slot()).isEqualTo(CommandRouting.NO_SLOT);
    }

    @ParameterizedTest
    @CsvSource({
        "GET k, true", "MGET a b, true", "EVAL_RO s 1 k, true", "PING, true", "CLUSTER SLOTS, true", "DBSIZE, true",
        "SET k v, false", "GETEX k, false", "SORT k, false", "EVAL s 1 k, false", "EVAL s 0, false", "WATCH k, false",
        "FLUSHALL, false", "NOSUCH, false", "PUBLISH c m, false", "HSCAN h 0, false", "HGET h f, true"
    })
    void replicasExecuteReads(String line, boolean expected) {
        commands.route(line);
        assertThat(commands.routing.isReplicaAllowed()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "GET k, SHARED",
        "SET k v, SHARED",
        "PING, SHARED",
        "EVAL s 1 k, SHARED",
        "CLIENT ID, SHARED",
        "NOSUCH, SHARED",
        "BLPOP a 0, BLOCKING",
        "BLMPOP 0 1 a LEFT, BLOCKING",
        "WAIT 1 0, SESSION",
        "WAITAOF 1 1 0, SESSION",
        "HIMPORT PREPARE f name, SESSION",
        "HIMPORT DISCARDALL, SESSION",
        "HIMPORT SET k f x, SHARED",
        "XREAD BLOCK 0 STREAMS s 0, BLOCKING",
        "XREAD COUNT 1 STREAMS block 0, SHARED",
        "XREADGROUP BLOCK 0 GROUP g c STREAMS s >, BLOCKING",
        "XREADGROUP COUNT 1 GROUP g block STREAMS s >, SHARED",
        "TS.READ block 0, SHARED",
        "TS.READ k 0 BLOCK 5 1, BLOCKING",
        "XREADGROUP GROUP block c STREAMS s >, SHARED",
        "XREADGROUP GROUP g c COUNT 1 BLOCK 5 STREAMS s >, BLOCKING",
        "MULTI, TRANSACTION",
        "EXEC, TRANSACTION",
        "WATCH k, TRANSACTION",
        "SUBSCRIBE c, SUBSCRIPTION",
        "SSUBSCRIBE c, SUBSCRIPTION",
        "PUNSUBSCRIBE, SUBSCRIPTION",
        "AUTH p, SESSION",
        "HELLO 3, SESSION",
        "SELECT 1, SESSION",
        "MONITOR, SESSION",
        "PSYNC ? -1, SESSION",
        "SCRIPT DEBUG YES, SESSION",
        "SCRIPT EXISTS x, SHARED",
        "SCRIPT KILL, BLOCKING",
        "FUNCTION STATS, BLOCKING",
        "CLIENT UNPAUSE, BLOCKING",
        "SET k v IFDEQ abc GET, SESSION",
        "SET k v IFDEQ 0a1b2c3d4e5f6071 GET, SHARED",
        "CLIENT REPLY OFF, SESSION",
        "CLIENT SETNAME n, SESSION",
        "CLIENT no-evict on, SESSION"
    })
    void commandsThatAffectOthersNeedAConnectionOfTheirOwn(String line, Use expected) {
        commands.route(line);
        assertThat(commands.routing.use()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"client, reply, SESSION", "client, tracking, SESSION", "script, debug, SESSION", "client, id, SHARED"})
    void aSubcommandKeepsItsUseWithAnEntryOfItsOwn(String name, String subcommand, Use expected) {
        CommandRouting routing = new CommandRouting(CommandTable.builtIn().declaring(name + "|" + subcommand + " -2"));
        routing.route(name.getBytes(UTF_8), subcommand.getBytes(UTF_8));
        assertThat(routing.use()).isEqualTo(expected);
    }

    @Test
    void noFactIsTakenFromTheArgumentsOfALaterRequest() {
        ByteBuf in = Unpooled.copiedBuffer("SET a 1 NX\r\nGET b\r\n", UTF_8);
        RespRequestReader reader = new RespRequestReader();
        CommandRouting routing = commands.routing;
        reader.next(in);
        routing.route(reader, in);
        assertThat(routing.idempotence()).isEqualTo(Idempotence.SAME_DATA);

        reader.next(in);
        assertThatIllegalStateException().isThrownBy(routing::idempotence);
        assertThatIllegalStateException().isThrownBy(routing::use);
        assertThatIllegalStateException().isThrownBy(routing::isReplicaAllowed);
        routing.route("GET".getBytes(UTF_8), "c".getBytes(UTF_8));
        assertThat(routing.idempotence()).isEqualTo(Idempotence.SAME_REPLY);
    }

    @ParameterizedTest
    @CsvSource({"EVAL s 0, true", "FCALL_RO f 1 k, true", "SCRIPT LOAD s, false", "GET k, false", "NOSUCH, false"})
    void scriptsAreMarked(String line, boolean expected) {
        commands.route(line);
        assertThat(commands.routing.isScript()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET k",
                "DEL {a}1 {a}2",
                "DEL a b",
                "SET k v EX 10",
                "XADD s MAXLEN ~ 5 * f v",
                "BLPOP a 0",
                "PING",
                "PUBLISH c m",
                "PUBSUB NUMSUB c",
                "CLUSTER COUNTKEYSINSLOT 5",
                "CLIENT KILL ID 1",
                "NO"
            })
    void routingAllocatesNothing(String line) {
        ResourceLeakDetector.Level level = ResourceLeakDetector.getLevel();
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        try {
            ByteBuf in = Unpooled.copiedBuffer(line + "\r\n", UTF_8);
            RespRequestReader reader = new RespRequestReader();
            CommandRouting routing = new CommandRouting(CommandTable.builtIn());
            assertThat(Allocation.bytesPerCall(() -> {
                        reader.next(in.readerIndex(0));
                        Target target = routing.route(reader, in);
                        boolean shared = routing.use() == Use.SHARED && routing.idempotence() == Idempotence.NONE;
                        result += target == Target.SLOT ? routing.slot() : shared ? 1 : 2;
                    }))
                    .isZero();
        } finally {
            ResourceLeakDetector.setLevel(level);
        }
    }
}
