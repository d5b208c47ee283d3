package io.clusterwire.nodes.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.dump.DumpReader;
import io.clusterwire.nodes.dump.Observation;
import io.clusterwire.nodes.internal.check.repairs.RepairPlan;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Makes one run of the collect script of some replies of CLUSTER NODES. Only such input gets repairs. */
public final class Collected {
    private Collected() {}

    /** Adds the mark of the run to each view of a text, and a second round without a change unless it has one. */
    public static String dump(String text) {
        return Arrays.stream(text.split("(?mi)(?=^\\S+> CLUSTER NODES$)", -1))
                .map(view -> view + "# Run\nfirst_node:a\n"
                        + (view.contains("# Changes") ? "" : "# Changes\nslots_changed:\n"))
                .collect(Collectors.joining());
    }

    /** Checks views as one run. Fails if they are none, so that no test passes for that reason. */
    public static Diagnosis diagnose(ClusterCheck check, String... texts) {
        Diagnosis found =
                check.diagnose(read(Arrays.stream(texts).map(Collected::dump).toArray(String[]::new)));
        assertThat(RepairPlan.of(found).isCollected()).as("one whole run").isTrue();
        return found;
    }

    /** Reads texts as they are, each as one file. */
    public static Map<String, Observation> read(String... texts) {
        Map<String, Observation> all = new LinkedHashMap<>();
        for (String text : texts) {
            try {
                DumpReader.observe(new ByteArrayInputStream(text.getBytes(UTF_8)), null)
                        .forEach(each -> all.put("view" + all.size(), each));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return all;
    }
}
