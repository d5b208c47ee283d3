package io.clusterwire.client.internal.state;

import java.util.List;

/** The nodes that serve the same slots. */
public record Shard(Node primary, List<Node> replicas) {}
