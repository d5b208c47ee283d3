/**
 * The parts of {@link io.clusterwire.client.ClientCore}. A command takes this way:
 *
 * <table>
 * <caption>Steps and classes</caption>
 * <tr><th>step</th><th>classes</th></tr>
 * <tr><td>A command of the host becomes a {@code Call}, or several</td><td>{@code Requests}, {@code Calls}, {@code FanOut},
 * {@code Scan}, {@code Session}</td></tr>
 * <tr><td>Before that, it may wait for the topology or for a command for all nodes</td><td>{@code Backlog}</td></tr>
 * <tr><td>It waits for its turn in its slot</td><td>{@code SlotOrder}, {@code SlotQueue}, {@code Effects}</td></tr>
 * <tr><td>It is sent to a node, and again if it was not executed</td><td>{@code Dispatcher}, {@code NodeChoice}</td></tr>
 * <tr><td>A connection is opened, greeted, watched and closed</td><td>{@code Connections}, {@code Link}, {@code Links},
 * {@code Greeting}, {@code Liveness}</td></tr>
 * <tr><td>After a lost connection it is repeated, or fails</td><td>{@code Resends}, {@code Fence}</td></tr>
 * <tr><td>The reply finds its call</td><td>{@code Inbox}, {@code ReplyFrame}, {@code ErrorReplies}, {@code Subscriptions}</td></tr>
 * </table>
 *
 * <p>{@code Cluster} knows the nodes and the owners of the slots, {@code Refresh} keeps it current. {@code Timers} is the clock of all.
 */
@NullMarked
package io.clusterwire.client.internal.engine;

import org.jspecify.annotations.NullMarked;
