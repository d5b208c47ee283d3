/** A proxy for clients that do not support clusters, built on the RESP handlers and the cluster client. */
@NullMarked
package io.clusterwire.examples.proxy;

import org.jspecify.annotations.NullMarked;
