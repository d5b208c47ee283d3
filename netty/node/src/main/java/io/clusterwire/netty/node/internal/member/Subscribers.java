package io.clusterwire.netty.node.internal.member;

import java.util.function.IntPredicate;

/** The Pub/Sub clients of a node. */
public interface Subscribers {
    /** Sends a message to the subscribers at this node, and returns their number. */
    int deliver(int type, byte[] channel, byte[] content);

    /** Unsubscribes clients from the channels of slots that have left the shard, so that they subscribe at the new owner. */
    void dropShardChannels(IntPredicate hasLeft);
}
