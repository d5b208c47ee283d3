/** Sends each call to its node in the order of its slot, and ends it. */
@NullMarked
package io.clusterwire.client.internal.send;

import org.jspecify.annotations.NullMarked;
