/** Reads replies as redis-cli and client libraries print them. Not exported. */
@NullMarked
package io.clusterwire.nodes.internal.dump.notation;

import org.jspecify.annotations.NullMarked;
