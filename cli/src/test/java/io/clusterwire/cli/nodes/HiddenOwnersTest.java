package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command takes a shard of CLUSTER SHARDS with two primaries for slots without an owner. */
class HiddenOwnersTest {
    private static final String COMPLAINT = "does not show the owner of slots 0-9999";

    @TempDir
    private Path folder;

    private String before;
    private String during;

    @BeforeEach
    void write() throws IOException {
        before = write("replica");
        during = write("master");
    }

    private String write(String secondRole) throws IOException {
        String reply = "[{'slots':[0,9999],'nodes':[%s,%s]},{'slots':[10000,16383],'nodes':[%s,%s]}]"
                .formatted(node(1, "master"), node(2, secondRole), node(3, "master"), node(4, "replica"));
        return Files.writeString(folder.resolve(secondRole), reply.replace('\'', '"'))
                .toString();
    }

    private static String node(int number, String role) {
        return "{'id':'%s','port':6379,'ip':'192.0.2.%d','endpoint':'192.0.2.%2$d','role':'%s',"
                        .formatted(("a" + number).repeat(20), number, role)
                + "'replication-offset':70,'health':'online'}";
    }

    @Test
    void shouldCheckWithoutAnError() {
        CliRun check = CliRun.of("nodes", "check", during);

        assertThat(check.status()).isEqualTo(3);
        assertThat(check.out()).startsWith("unknown").contains(COMPLAINT).doesNotContain("excerpt");
    }

    @Test
    void shouldNeitherPlanNorSimulate() {
        CliRun plan = CliRun.of("nodes", "plan", "--rebalance", "--force", during);
        CliRun simulation = CliRun.of("simulate", "--runs", "1", "--fail", "192.0.2.3:6379", during);

        assertThat(plan.err()).contains("no plan is possible");
        assertThat(simulation.status()).isEqualTo(2);
        assertThat(simulation.err()).contains(COMPLAINT);
    }

    @Test
    void shouldSayWhyAnOwnerIsMissing() {
        assertThat(CliRun.of("slot", "b", "--nodes", during).err()).contains(COMPLAINT);
        assertThat(CliRun.of("nodes", "diff", before, during).err()).contains(COMPLAINT);
        assertThat(CliRun.of("slot", "b", "--nodes", before).err()).isEmpty();
    }
}
