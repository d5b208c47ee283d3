/** Frames as values: how they are read, queued and written. */
@NullMarked
package io.clusterwire.node.internal.wire;

import org.jspecify.annotations.NullMarked;
