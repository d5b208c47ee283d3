package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.TimedCluster.State;
import io.clusterwire.testing.Repetitions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Compares failing fast with the true state of the nodes, in both directions. The traffic varies from steady to rare
 * bursts. The system properties {@code conversations} and {@code firstSeed} choose other conversations.
 *
 * <p>Under steady traffic, only the probe waits for a failing node. At a slow node, a bounded share of the calls does.
 *
 * <p>Every refusal is judged. Refusals are demanded only of GET, SET, MSET, PUBLISH and scans that name no node, from
 * 2.5 seconds after a fault, or later for a slow node and with replica reads. None is demanded in these cases:
 *
 * <ul>
 *   <li>a read that a replica may serve;
 *   <li>PUBLISH at a silent or slow node, or a scan, while another node fails too;
 *   <li>any call while a DBSIZE is unfinished.
 * </ul>
 *
 * <p>{@link FailFastMatrixTest} limits the share of the other calls that time out.
 */
class FailFastInvariantsTest {
    private static final int RUNS = Integer.getInteger("conversations", Repetitions.of(200));
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", 0);

    private static final List<String> wronglyRefused = new ArrayList<>();
    private static final List<String> wronglyAccepted = new ArrayList<>();
    private static final Set<State> judgedFaults = new HashSet<>();
    private static long callsAfterRecovery;

    @BeforeAll
    static void converse() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
            FailFastConversation conversation = new FailFastConversation(seed);
            conversation.run();
            String name = "\nseed " + seed + " (" + conversation + "): ";
            addFirst(name, conversation.wronglyRefused, wronglyRefused);
            addFirst(name, conversation.wronglyAccepted, wronglyAccepted);
            judgedFaults.addAll(conversation.judgedFaults);
            callsAfterRecovery += conversation.callsAfterRecovery;
        }
    }

    private static void addFirst(String name, List<String> violations, List<String> all) {
        if (!violations.isEmpty()) {
            all.add(name + violations.size() + " calls, the first at " + violations.get(0));
        }
    }

    /** The node has been healthy for two seconds and has a working connection. PUBLISH needs only the connection. */
    @Test
    void refusesNoCallForAHealthyNode() {
        assertThat(wronglyRefused).as("%d conversations", wronglyRefused.size()).isEmpty();
        if (RUNS >= 100) {
            assertThat(callsAfterRecovery).isGreaterThan(10L * RUNS);
        }
    }

    @Test
    void letsOnlyTheProbeWaitForAFailingNodeUnderSteadyTraffic() {
        assertThat(wronglyAccepted)
                .as("%d conversations", wronglyAccepted.size())
                .isEmpty();
        if (RUNS >= 100) {
            assertThat(judgedFaults)
                    .containsOnly(
                            State.CRASHED, State.SILENT, State.SLOW, State.LOADING, State.CLUSTERDOWN, State.BUSY);
        }
    }
}
