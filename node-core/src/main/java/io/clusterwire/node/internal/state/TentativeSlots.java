package io.clusterwire.node.internal.state;

import io.clusterwire.node.internal.host.Clock;
import io.clusterwire.slot.SlotSet;

/**
 * The slots that a node has taken only because it started with keys in them. The cluster that it joins may own them. The node must not win them by a new
 * config epoch, because their owners would then delete their keys. So it gives way until it has had time to hear from all nodes.
 */
public final class TentativeSlots {
    private final Settings settings;
    private final Clock clock;
    private final NodeTable table;
    private SlotSet slots = SlotSet.EMPTY;
    /** When the first other primary was heard, 0 before that. */
    private long firstContact;

    public TentativeSlots(Settings settings, Clock clock, NodeTable table) {
        this.settings = settings;
        this.clock = clock;
        this.table = table;
    }

    /** Called after a start, with the slots that have keys. */
    public void started(SlotSet filled) {
        slots = table.size() == 1 ? filled : SlotSet.EMPTY;
    }

    /** Called for each header of another primary. Returns whether this core gives way; not once an operator has given it slots or an epoch. */
    public boolean givesWay() {
        if (slots.isEmpty()) {
            return false;
        }
        firstContact = firstContact == 0 ? clock.now() : firstContact;
        KnownNode self = table.self();
        if (self.configEpoch() != 0
                || self.slots().isEmpty()
                || !slots.containsAll(self.slots())
                || clock.now() - firstContact > 2 * settings.handshakeTimeout()) {
            slots = SlotSet.EMPTY;
        }
        return !slots.isEmpty();
    }
}
