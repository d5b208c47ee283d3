/** What a core gets from its host and requests of it: time, random numbers, saves and events. */
@NullMarked
package io.clusterwire.node.internal.host;

import org.jspecify.annotations.NullMarked;
