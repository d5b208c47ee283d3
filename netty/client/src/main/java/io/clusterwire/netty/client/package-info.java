/**
 * A thread-safe client for Redis and Valkey clusters on Netty 4.1 and 4.2. Start with {@link io.clusterwire.netty.client.ClusterClient}. It logs to the
 * {@link java.lang.System.Logger} with the name of this package.
 */
@NullMarked
package io.clusterwire.netty.client;

import org.jspecify.annotations.NullMarked;
