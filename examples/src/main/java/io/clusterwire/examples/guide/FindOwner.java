package io.clusterwire.examples.guide;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.SlotHash;
import java.util.Objects;

/** Finds the node that owns a key, in a reply to CLUSTER NODES. */
final class FindOwner {
    public static void main(String[] arguments) {
        ClusterView view = NodesTextReader.NODES.parse("""
            07c37dfeb235213a872192d90877d0cd55635b91 10.0.0.7:6379@16379 myself,master - 0 0 1 connected 0-8191
            67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 10.0.0.8:6379@16379 master - 0 0 2 connected 8192-16383
            """);
        int slot = SlotHash.slot("user:{42}:name"); // hashes only the tag "42"
        ClusterNode owner = view.owner(slot).orElseThrow();
        // A cluster of one does not know its own address.
        String host = Objects.requireNonNullElse(owner.host(), owner.isMyself() ? "the queried host" : "?");
        System.out.println("slot " + slot + " is at " + host + ", port " + owner.port());
    }
}
