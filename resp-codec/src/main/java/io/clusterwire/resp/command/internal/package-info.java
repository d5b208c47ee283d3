/** The notation of declared commands, which {@code clusterwire-netty-node} shares. Not API. */
@NullMarked
package io.clusterwire.resp.command.internal;

import org.jspecify.annotations.NullMarked;
