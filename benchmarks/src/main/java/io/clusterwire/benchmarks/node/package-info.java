/** Compares a store on the Netty node with a real server. */
@NullMarked
package io.clusterwire.benchmarks.node;

import org.jspecify.annotations.NullMarked;
