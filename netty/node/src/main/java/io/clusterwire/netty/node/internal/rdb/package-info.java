/**
 * The parts of the RDB format that DUMP payloads use, and the replacement of saved files. The test kit reads and writes
 * its snapshots with them too.
 */
@NullMarked
package io.clusterwire.netty.node.internal.rdb;

import org.jspecify.annotations.NullMarked;
