/** The Java node: a store of strings on the Netty host that replicates with servers. Not part of the API. */
@NullMarked
package io.clusterwire.testkit.internal.node;

import org.jspecify.annotations.NullMarked;
