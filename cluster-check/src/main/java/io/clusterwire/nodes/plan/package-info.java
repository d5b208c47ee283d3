/**
 * Plans which slots to move between primaries, and writes the script that moves them.
 *
 * <pre>{@code
 * SlotPlan plan = SlotPlan.rebalance(view, SlotPlan.Rebalance.EVEN);
 * Files.writeString(path, plan.script(view));
 * }</pre>
 */
@NullMarked
package io.clusterwire.nodes.plan;

import org.jspecify.annotations.NullMarked;
