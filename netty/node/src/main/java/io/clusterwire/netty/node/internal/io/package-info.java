/** The event loop, ports, connections, folder and log of a node. Knows nothing of the cluster or of commands. */
@NullMarked
package io.clusterwire.netty.node.internal.io;

import org.jspecify.annotations.NullMarked;
