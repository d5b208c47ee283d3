package io.clusterwire.nodes.check.guards;

import static io.clusterwire.nodes.check.guards.Listing.address;

/** Lines that a tool or the collect script prints after a {@link Listing}. */
final class Remarks {
    /** The node gave the same listing when the collect script asked again. */
    static final String UNCHANGED = "# Changes\nslots_changed:\n";
    /** The collect script could not ask the node again, so it shows no member as new. */
    static final String NOT_ASKED_AGAIN = "# Changes\nnot_checked_changes:NOPERM\n";
    /** A slot had changed its owner when the collect script asked again. */
    static final String CHANGING = "# Changes\nslots_changed:5\n";
    /** The node did not reply when the collect script asked again. */
    static final String GONE = "# Changes\nslots_unanswered:\n";
    /** The node was reading its data files. */
    static final String LOADING = GONE + "not_checked_changes:LOADING\n";

    private Remarks() {}

    /** A part of CLUSTER INFO. It proves that the listing lacks no owner. */
    static String assigned(int slots) {
        return "cluster_state:fail\ncluster_slots_assigned:" + slots + "\n";
    }

    static String unreachable(int node) {
        return "Could not connect to Redis at " + address(node) + ": Connection refused\n";
    }

    static String keys(int node, int count) {
        return address(node) + "> DBSIZE\n(integer) " + count + "\n";
    }

    static String replication(int node, String... fields) {
        return address(node) + "> INFO replication\n" + String.join("\n", fields) + "\n";
    }
}
