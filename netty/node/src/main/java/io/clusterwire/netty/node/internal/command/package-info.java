/** Checks and routes requests, and executes the commands of the node. */
@NullMarked
package io.clusterwire.netty.node.internal.command;

import org.jspecify.annotations.NullMarked;
