/**
 * RESP2 and RESP3 handlers for Netty 4.1 and 4.2. A server adds a {@link io.clusterwire.netty.resp.RespRequestDecoder} and a
 * {@link io.clusterwire.netty.resp.RespEncoder} to its pipeline, a client a {@link io.clusterwire.netty.resp.RespReplyDecoder} and the same encoder.
 * Messages are on the heap and need no release. Each channel needs its own handlers.
 */
@NullMarked
package io.clusterwire.netty.resp;

import org.jspecify.annotations.NullMarked;
