package io.clusterwire.cli.bus;

import io.clusterwire.cli.capture.Address;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.slot.SlotSet;
import org.jspecify.annotations.Nullable;

/** What a capture has shown of one node so far. */
final class Member {
    final String id;
    /** The first client address that the node or its peers have stated. */
    @Nullable
    Address stated;
    /** The source of its first packet, with its client port. */
    @Nullable
    Address observed;

    @Nullable
    Stamp lastFrame;

    long currentEpoch;
    long configEpoch;
    /** Null while the role is unknown; empty for a replica. */
    @Nullable
    SlotSet slots;
    /** Null for a primary. */
    @Nullable
    Member primary;
    /** Its primary before its last promotion. */
    @Nullable
    Member replaced;

    boolean reportsDown;
    boolean paused;
    /** Leads to the member that represents the cluster. A capture can contain several clusters. */
    private Member parent = this;

    Member(String id) {
        this.id = id;
    }

    /** Notes that both nodes are in one cluster. */
    void join(Member other) {
        root().parent = other.root();
    }

    boolean isInClusterOf(Member other) {
        return root().equals(other.root());
    }

    private Member root() {
        Member member = this;
        while (!member.parent.equals(member)) {
            member.parent = member.parent.parent;
            member = member.parent;
        }
        return member;
    }

    /** Returns the client address, or the id if the capture shows none. */
    String name() {
        Address address = stated != null ? stated : observed;
        return address == null ? id : address.toString();
    }
}
