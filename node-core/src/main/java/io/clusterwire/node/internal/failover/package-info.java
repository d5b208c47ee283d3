/** How the role of this core changes, and how it votes. */
@NullMarked
package io.clusterwire.node.internal.failover;

import org.jspecify.annotations.NullMarked;
