/** Facts about commands that the routing shares with the client. No API. */
@NullMarked
package io.clusterwire.routing.internal;

import org.jspecify.annotations.NullMarked;
