/**
 * The Java node: a store of strings on the Netty host that replicates with servers. Not part of the API.
 *
 * <p>As a replica, the node treats the stream of a server as follows:
 *
 * <ul>
 *   <li>It applies the writes among its own commands, RESTORE of a string, SET with any condition, MSETEX, DELEX,
 *       DELIFEQ, INCREX, SETBIT, BITFIELD and BITOP, also in transactions.
 *   <li>It applies CLUSTER SETSLOT, FLUSHSLOT and FAILOVER, TRIMSLOTS, and the open slots of a snapshot. It starts no
 *       election while a SETSLOT names a node that it does not know yet.
 *   <li>It notes the slots of an atomic slot migration (CLUSTER SYNCSLOTS). If it takes over, it deletes the keys of
 *       the slots that it does not own.
 *   <li>It skips what changes no data: PING, SELECT 0, PUBLISH, SPUBLISH, SCRIPT LOAD and FLUSH, FUNCTION FLUSH, an
 *       empty FUNCTION RESTORE, and the auxiliary fields of a snapshot.
 *   <li>Anything else makes its copy unusable, including data of modules and malformed bytes. It then retries a full
 *       synchronisation, with a backoff from 2 seconds to a minute.
 * </ul>
 *
 * <p>A replication link that is silent for 60 seconds is closed, at either end. A primary's backlog is 1 MiB. While a
 * connected replica needs more, the backlog grows to 256 MiB or a quarter of the heap, whichever is less.
 */
@NullMarked
package io.clusterwire.testkit.internal.node;

import org.jspecify.annotations.NullMarked;
