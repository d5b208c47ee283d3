/**
 * A member of a Redis or Valkey cluster around a store of your own: implement {@link io.clusterwire.netty.node.Store} and start a
 * {@link io.clusterwire.netty.node.NettyNode}.
 */
@NullMarked
package io.clusterwire.netty.node;

import org.jspecify.annotations.NullMarked;
