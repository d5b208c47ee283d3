/** Calls, connections, nodes and their health, and timers. These classes keep state and send nothing. */
@NullMarked
package io.clusterwire.client.internal.state;

import org.jspecify.annotations.NullMarked;
