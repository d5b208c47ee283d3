/** DUMP, RESTORE and MIGRATE, for a store that reads and writes plain values. */
@NullMarked
package io.clusterwire.netty.node.internal.migration;

import org.jspecify.annotations.NullMarked;
