/** The bytes of one connection: its greeting, and the replies and pushes that arrive. */
@NullMarked
package io.clusterwire.client.internal.wire;

import org.jspecify.annotations.NullMarked;
