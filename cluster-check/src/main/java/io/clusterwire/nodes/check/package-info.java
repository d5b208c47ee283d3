/**
 * Checks cluster views for faults, and compares them.
 *
 * <pre>{@code
 * ClusterCheck.standard().check(view).findings().forEach(System.out::println);
 * }</pre>
 *
 * <p>{@link io.clusterwire.nodes.check.ClusterCheck} reports the state of a cluster, its problems and their repairs.
 * {@link io.clusterwire.nodes.check.ViewDiff} lists the changes between two views. Slot moves are planned in the
 * package {@code io.clusterwire.nodes.plan}.
 */
@NullMarked
package io.clusterwire.nodes.check;

import org.jspecify.annotations.NullMarked;
