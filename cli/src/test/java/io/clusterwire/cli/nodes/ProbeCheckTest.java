package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a report says about refused writes, and about what it has not checked. */
class ProbeCheckTest {
    private static final String PRIMARY = "a".repeat(40) + " 192.0.2.1:1@11 myself,master - 0 0 1 connected 0-16383\n";
    private static final String REPLICA =
            "b".repeat(40) + " 192.0.2.2:2@12 slave " + "a".repeat(40) + " 0 0 1 connected\n";

    private static CliRun check(String text) {
        return CliRun.with(text.getBytes(UTF_8), "nodes", "check");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        rdb_last_bgsave_status:ok                                                | ok       | all slots are served.
        aof_last_write_status:err                                                | down     | append-only file
        rdb_last_bgsave_status:err stop_writes_on_bgsave_error:yes save:900_1    | down     | refuses writes with MISCONF
        rdb_last_bgsave_status:err stop_writes_on_bgsave_error:no save:900_1     | ok       | all slots are served.
        rdb_last_bgsave_status:err stop_writes_on_bgsave_error:yes save:none     | ok       | all slots are served.
        rdb_last_bgsave_status:err not_checked_write_settings:NOPERM             | degraded | may refuse writes with MISCONF
        used_memory:1001 maxmemory:1000 maxmemory_policy:noeviction              | down     | refuses writes with OOM
        used_memory:995 maxmemory:1000 maxmemory_policy:noeviction               | degraded | may refuse writes with OOM
        used_memory:980 maxmemory:1000 maxmemory_policy:noeviction               | ok       | all slots are served.
        used_memory:1001 maxmemory:1000 maxmemory_policy:allkeys-lru             | ok       | all slots are served.
        used_memory:1001 maxmemory:1000 maxmemory_policy:volatile-lru            | down     | can evict no key
        used_memory:2 maxmemory:1 maxmemory_policy:volatile-lru x:keys=1,expires=1 | ok     | all slots are served.
        min_slaves_good_slaves:0                                                 | down     | NOREPLICAS: it has 0
        min_slaves_good_slaves:1 min_replicas_to_write:2                         | down     | writes are refused in 16384 of
        min_slaves_good_slaves:1 min_replicas_to_write:1                         | ok       | all slots are served.
        not_checked_stranded_keys:ERR_unknown_command_                           | ok       | but some checks were not made
        not_checked_stranded_keys:ERR_unknown_command_                           | ok       | The reason: ERR unknown command.
        """)
    void shouldJudgeTheProbes(String fields, String state, String words) {
        CliRun run = check("192.0.2.1:1> CLUSTER NODES\n" + PRIMARY + REPLICA + "192.0.2.1:1> INFO probes\n# Probes\n"
                + fields.replace(' ', '\n') + "\n");

        assertThat(run.out()).startsWith(state + ": ").contains(words);
        assertThat(run.err()).isEmpty();
        assertThat(run.status()).isEqualTo(state.equals("down") ? 1 : 0);
    }

    @Test
    void shouldSayInOneLineWhatAPasteCannotShow() {
        assertThat(check(PRIMARY + REPLICA).lines())
                .endsWith(
                        "Not checked: what this text cannot show, such as refused writes. See clusterwire nodes collect.");
    }
}
