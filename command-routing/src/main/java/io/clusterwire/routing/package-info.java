/**
 * The decisions about one command in a cluster of Redis or Valkey. Nothing here does I/O, starts a thread or reads a
 * clock.
 *
 * <table>
 * <caption>Questions and classes</caption>
 * <tr><th>question</th><th>class</th></tr>
 * <tr><td>Which nodes is a command for, and on which kind of connection?</td>
 * <td>{@link io.clusterwire.routing.CommandRouting}</td></tr>
 * <tr><td>How is a command for several slots or nodes split, and how do the replies become one?</td>
 * <td>{@link io.clusterwire.routing.SplitCommand}, {@link io.clusterwire.routing.ReplyMerge}</td></tr>
 * <tr><td>What does an error reply demand?</td><td>{@link io.clusterwire.routing.ErrorDecision}</td></tr>
 * <tr><td>May a command be retried after its connection was lost?</td>
 * <td>{@link io.clusterwire.routing.Idempotence}</td></tr>
 * </table>
 *
 * <p><b>The decisions keep no order.</b> In a pipeline, later commands overtake one that is redirected or retried,
 * unless you hold them back until it has ended. {@code ClientCore} of {@code clusterwire-client-core} does that.
 *
 * <p>The meaning of each constant is stable. The result for a certain command or error, and the delays, can change
 * with any release, as the servers do.
 */
@NullMarked
package io.clusterwire.routing;

import org.jspecify.annotations.NullMarked;
