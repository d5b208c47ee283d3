package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What clients find when they ask each member and follow its redirections. A cluster has settled if this is the same
 * before and after a dump is collected.
 *
 * @param unusable the slots that a client cannot use, of all open slots and both ends of all ranges
 * @param topology the flags, slots and open slots that each member lists
 */
record ClientView(Set<Integer> unusable, List<Set<String>> topology) {
    static ClientView of(Incidents incidents) throws IOException {
        List<TestNode> members = new ArrayList<>();
        List<Set<String>> topology = new ArrayList<>();
        Set<Integer> slots = new TreeSet<>();
        for (TestNode node : incidents.running()) {
            ClusterView view = node.view();
            if (view.nodes().size() == 1) {
                continue;
            }
            Set<String> lines = new TreeSet<>();
            for (ClusterNode line : view.nodes()) {
                lines.add(List.of(line.id(), line.flags(), line.slots(), line.migrating(), line.importing())
                        .toString());
                line.slots()
                        .ranges()
                        .forEach(range -> slots.addAll(
                                List.of(range.first(), range.last(), (range.last() + 1) % SlotHash.SLOT_COUNT)));
                Stream.concat(line.migrating().stream(), line.importing().stream())
                        .forEach(open -> slots.add(open.slots().first()));
            }
            members.add(node);
            topology.add(lines);
        }
        try (Census client = incidents.newClient()) {
            slots.removeIf(slot -> members.stream().allMatch(member -> client.canUse(member, slot)));
        }
        return new ClientView(slots, topology);
    }

    void assertAgreesWith(Handbook.Result report) {
        if (unusable.isEmpty()) {
            assertThat(report.out()).as("clients can use all slots").doesNotStartWith("down");
        } else {
            assertThat(report.out()).as("clients cannot use %s", unusable).doesNotContain("all slots are served");
            assertThat(report.status())
                    .as("the exit status, while clients cannot use %s", unusable)
                    .isOne();
        }
    }
}
