package io.clusterwire.nodes.internal.check.rules;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.nodes.internal.check.facts.Findings;
import io.clusterwire.nodes.internal.check.facts.ViewFacts;
import io.clusterwire.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds out from the probes of the collect script whether a primary refuses writes. */
final class WriteCheck {
    /** A full node stays around its limit, because the buffers of clients come and go. */
    private static final double NEARLY_FULL = 0.99;

    private final ClusterNode node;
    private final SlotSet slots;
    private final Map<String, String> fields;
    private final Findings findings;

    /** A check of the node that printed a view, and that gets the writes for {@code slots}. */
    WriteCheck(ViewFacts facts, SlotSet slots, Findings findings) {
        this.node = facts.view.myself().orElseThrow();
        this.slots = slots;
        this.findings = findings;
        fields = new HashMap<>(facts.observation.usage());
        fields.putAll(facts.observation.replication());
    }

    void run() {
        checkDisk();
        checkMemory();
        checkReplicas();
    }

    private void checkDisk() {
        String stops = fields.get("stop_writes_on_bgsave_error");
        if ("err".equals(fields.get("aof_last_write_status"))) {
            refuses(true, "MISCONF: it cannot write its append-only file. Read its log, and free or repair its disk.");
        } else if ("err".equals(fields.get("rdb_last_bgsave_status"))
                && !"no".equals(stops)
                && !"none".equals(fields.get("save"))) {
            refuses(
                    stops != null,
                    "MISCONF: its last snapshot failed. Read its log, free or repair its disk, and send BGSAVE.");
        }
    }

    private void checkMemory() {
        long limit = number("maxmemory", 0);
        long used = number("used_memory", 0) - number("mem_not_counted_for_evict", 0);
        String policy = fields.getOrDefault("maxmemory_policy", "");
        boolean expiring = fields.values().stream().anyMatch(value -> value.matches("keys=[0-9]+,expires=[1-9].*"));
        boolean evictsNothing = policy.equals("noeviction") || (policy.startsWith("volatile-") && !expiring);
        if (limit > 0 && evictsNothing && used >= limit * NEARLY_FULL) {
            refuses(
                    used > limit,
                    "OOM: it is at its maxmemory, and can evict no key (" + policy
                            + "). Raise maxmemory, delete keys, or move slots away.");
        }
    }

    private void checkReplicas() {
        long good = number("min_slaves_good_slaves", Long.MAX_VALUE);
        if (good < number("min_replicas_to_write", 1)) {
            refuses(
                    true,
                    "NOREPLICAS: it has " + good + " current replicas, fewer than min-replicas-to-write."
                            + " Add or repair a replica, or lower that setting.");
        }
    }

    private long number(String name, long absent) {
        String text = fields.getOrDefault(name, "");
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : absent;
    }

    private void refuses(boolean certain, String cause) {
        String message =
                "Primary " + Findings.name(node) + (certain ? " refuses" : " may refuse") + " writes with " + cause;
        Severity severity = certain ? Severity.ERROR : Severity.WARNING;
        findings.add(severity, Finding.WRITES_REFUSED, List.of(node.id()), slots, message);
    }
}
