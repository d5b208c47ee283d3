package io.clusterwire.it.operator;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.util.List;

/**
 * The crash of a target that has received all keys of a slot.
 *
 * @param firstSlot whether no slot has moved before, so that the target needs a new epoch for this one
 * @param withKeys whether the slot has keys
 * @param taken whether the target has saved the slot as its own, without announcing that
 */
record TargetCrash(boolean firstSlot, boolean withKeys, boolean taken) {
    void happen(Incidents incidents, int from, int to) throws IOException {
        incidents.history.add(toString());
        TestNode source = incidents.primary(from);
        TestNode target = incidents.primary(to);
        String id = target.id().toString();
        int unused = incidents.slot(from, Incidents.USED_SLOTS + 1);
        if (!firstSlot) {
            incidents.interruptMove(from, to, unused + 1, List.of(), false);
            target.text("CLUSTER", "SETSLOT", "" + (unused + 1), "NODE", id);
            source.text("CLUSTER", "SETSLOT", "" + (unused + 1), "NODE", id);
            incidents.awaitAgreement();
        }
        int slot = withKeys ? incidents.slot(from, Incidents.USED_SLOTS - 1) : unused;
        incidents.interruptMove(from, to, slot, List.of(), false); // From now on, the source gets no new key.
        List<String> keys = Census.heldBy(source).stream()
                .filter(key -> SlotHash.slot(key) == slot)
                .toList();
        incidents.interruptMove(from, to, slot, keys, false);
        incidents.awaitReplicas();
        // A server saves its nodes.conf before it writes to the bus. One pipeline ends it between the two.
        incidents.killAfter(
                target, (taken ? "CLUSTER SETSLOT " + slot + " NODE " + id + "\n" : "") + "CLUSTER SAVECONFIG");
    }
}
