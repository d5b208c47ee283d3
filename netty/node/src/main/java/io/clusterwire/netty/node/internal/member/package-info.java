/** Drives the core: the cluster bus, the saved state, and pauses of writes. */
@NullMarked
package io.clusterwire.netty.node.internal.member;

import org.jspecify.annotations.NullMarked;
