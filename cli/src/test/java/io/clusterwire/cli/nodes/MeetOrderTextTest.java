package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A person runs the commands of a report from top to bottom. */
class MeetOrderTextTest {
    @Test
    void shouldSayToWaitAtTheMeetOfEachReplica() {
        String report = SixNodes.nodes(SixNodes.moved(), "check").out().replaceAll("\\s+(# )?", " ");

        assertThat(Arrays.stream(report.split("CLUSTER MEET ")).map(before -> before.contains("replica: wait first")))
                .containsExactly(false, false, false, true, true, true, false);
    }

    @Test
    void shouldPrintTheMeetsOfPrimariesFirstWhateverFindingsTheyRepair() {
        String dump = SixNodes.moved();
        int ofReplica = dump.indexOf("192.0.2.26:6379> CLUSTER NODES");
        // Replica 6 has lost the address of primary 1.
        dump = dump.substring(0, ofReplica)
                + dump.substring(ofReplica).replace("192.0.2.1:6379@16379 master,fail?", ":0@0 master,fail?,noaddr");

        String report = SixNodes.nodes(dump, "check").out();

        List<String> meets = report.lines()
                .filter(line -> line.matches(" +redis-cli .* CLUSTER MEET .*"))
                .toList();
        assertThat(meets).hasSize(7).doesNotHaveDuplicates();
        assertThat(meets.subList(0, 3)).noneMatch(line -> line.matches(".*192\\.0\\.2\\.2[456] .*"));
        assertThat(report.replaceAll("\\s+(# )?", " ")).contains("wait until they list each other");
    }
}
