/**
 * A proxy for clients that do not support clusters. It passes the bytes of requests to a {@code ClientCore}, and
 * forwards the bytes of the replies. One event loop runs everything.
 *
 * <p>Each client has a {@code ProxySession}. Its {@code Requests} go through a {@code Dispatcher} to a
 * {@code CoreDriver}, which all clients of one protocol share. Its {@code ReplyQueue} puts the replies back in order.
 */
@NullMarked
package io.clusterwire.examples.proxy;

import org.jspecify.annotations.NullMarked;
