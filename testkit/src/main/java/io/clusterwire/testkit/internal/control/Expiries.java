package io.clusterwire.testkit.internal.control;

import io.clusterwire.slot.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Shortens all expiries of a cluster with ordinary commands, so both back ends and all replicas behave alike. */
public final class Expiries {
    private Expiries() {}

    /** Returns when the keys and fields whose time is up have expired, also at the reachable, unpaused replicas. */
    public static void shorten(Control control, long millis) throws IOException {
        Survey survey = control.survey();
        requireAllKeys(control.cluster, survey);
        if (millis == 0) {
            return;
        }
        List<DatabaseExpiries> databases = new ArrayList<>();
        for (Status member : survey.members) {
            if (member.isPrimary()) {
                for (int number : member.databases()) {
                    databases.add(DatabaseExpiries.read(control, member, number));
                }
            }
        }
        // Nothing expires before the rest is shortened, so a listener for expiries can store and renew keys.
        long now = System.currentTimeMillis();
        long lastDue = now + Math.min(millis, Long.MAX_VALUE - now);
        for (DatabaseExpiries database : databases) {
            database.shortenAfter(lastDue, millis);
        }
        for (DatabaseExpiries database : databases) {
            database.expireUpTo(lastDue);
        }
        for (DatabaseExpiries database : databases) {
            control.await("the expiry of keys", database::remaining);
        }
        control.await("the replication", new Goals(control)::replicated);
    }

    /** Throws if the kit cannot reach some keys. They would keep their time while all others age. */
    private static void requireAllKeys(Cluster cluster, Survey survey) {
        if (survey.voters().stream().anyMatch(id -> cluster.find(id).isEmpty())) {
            throw survey.refusal("cannot shorten expiries: a node that the kit has not started owns slots");
        }
        if (survey.members.isEmpty()
                || survey.voters().stream().anyMatch(survey::isAbsent)
                || !survey.members.stream().allMatch(Status::isServing)) {
            throw survey.refusal(
                    "cannot shorten expiries: not all slots are served. End the fault, or call awaitStable() first");
        }
        cluster.heldMoves.forEach((slot, shard) -> {
            if (survey.members.stream().noneMatch(member -> servesAsTarget(member, slot, shard))) {
                throw survey.refusal("cannot shorten expiries: no reachable primary imports slot " + slot
                        + " of a held move. Call finish() or moveKeys() on that move first");
            }
        });
    }

    private static boolean servesAsTarget(Status member, int slot, List<NodeId> shard) {
        return member.isPrimary()
                && shard.contains(member.self().id())
                && SlotMover.importing(member).union(member.self().slots()).contains(slot);
    }
}
