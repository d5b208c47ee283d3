/** Connects the parts of a core. Imports point down: this package, failover, membership, wire, state, host. */
@NullMarked
package io.clusterwire.node.internal;

import org.jspecify.annotations.NullMarked;
