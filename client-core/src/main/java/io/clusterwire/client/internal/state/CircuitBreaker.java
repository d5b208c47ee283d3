package io.clusterwire.client.internal.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The circuit breaker of one node, which owns all state of failing fast. {@code Connections}, {@code Liveness} and
 * {@code BreakerReports} report events to it, and {@code FailFast} applies its verdicts to each new call. It reads
 * {@link NodeHealth} but never changes it, so that its stricter evidence affects no memory limit.
 *
 * <h2>Opening</h2>
 *
 * <p>A call fails fast if there is <em>evidence</em> that it would wait in vain, and if an earlier call, the
 * <em>probe</em>, will notice when that ends. Without a probe, the call is accepted and becomes the probe. That takes
 * the place of the usual half-open state and its timer.
 *
 * <p>A node can fail in part. One that refuses keys still answers PUBLISH, and one that refuses new connections still
 * serves the old ones. So there are three independent kinds of evidence, each of which takes a second to arise.
 *
 * <table>
 * <caption>The evidence, and the probe that it needs</caption>
 * <tr><th>Evidence</th><th>Concerns</th><th>Probe</th></tr>
 * <tr><td>Silence: a connection is overdue</td>
 *     <td>Its calls. While the node {@linkplain #isStalled is stalled}, also all calls without a working shared
 *         connection</td>
 *     <td>Any call, also one that was given up, because any byte ends a silence</td></tr>
 * <tr><td>An outage: the node {@linkplain #keepsFailing keeps failing}</td>
 *     <td>Calls that cannot be written at once</td>
 *     <td>Any call that waits for the node</td></tr>
 * <tr><td>A {@link Circuit} has errors or late replies. There is one for keys, one for Pub/Sub and one for the
 *         rest</td>
 *     <td>Calls of its {@link Purpose}; after late replies, only those whose timeout is too short. The circuit for
 *         keys also concerns {@link Purpose#OTHER}</td>
 *     <td>A waiting call of that circuit that the failures concern</td></tr>
 * </table>
 *
 * <p>A call that several nodes can serve fails only if all of them fail it. For a replica read, these are the nodes of
 * the shard, and {@code NodeChoice} lets the probe visit them in turn. For a call without keys, all nodes must be
 * {@linkplain #isCutOff cut off}.
 *
 * <h2>Closing</h2>
 *
 * <p>A timely reply closes the circuit of its call. If the node has executed a command with keys, all three close.
 *
 * <p>A node can also recover unseen, so evidence must be current. It expires {@link Streak#CURRENT_FOR} after the last
 * failure, and when a lost connection is replaced. It does not expire while the next late reply is on its way, or while
 * a node without a working connection cannot be tried again. Under steady traffic, the probe renews the evidence in
 * time, because its backoff is limited to {@link #LONGEST_RETRY_DELAY} and {@link #LONGEST_CONNECT_DELAY}.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>No call fails fast at a node that has been healthy for two seconds and has a working connection.
 *   <li>Under steady traffic, only the probe waits for a failing node.
 * </ol>
 *
 * <p>The first wins a conflict, as after a pause in the traffic or between the replies of a slow node.
 * FailFastInvariantsTest searches for violations, and FailFastMatrixTest bounds the exceptions to the second. Add no
 * rule to remove such an exception: each rule that refuses more calls puts the first invariant at risk.
 *
 * <p>In all methods, {@code isConnected} is {@link Node#hasWorkingLink}, and times are milliseconds.
 *
 * @param <C> the type of the calls, of which the breaker keeps only the identity
 */
public final class CircuitBreaker<C> {
    /** The longest backoff after an error reply. The probe may have to visit several nodes of a shard in turn. */
    public static final long LONGEST_RETRY_DELAY = 400;

    /** The longest backoff after a failed connection while another connection works. */
    public static final long LONGEST_CONNECT_DELAY = 1_000;

    private static final Trouble LATE = Trouble.temporary("its replies come after the timeout");

    private final NodeHealth health;
    private final Circuit<C> keys = new Circuit<>();
    private final Circuit<C> messages = new Circuit<>();
    private final Circuit<C> other = new Circuit<>();
    private final List<Circuit<C>> circuits = List.of(keys, messages, other);

    private boolean hasServedSinceSilence;
    private boolean hasConnectedSinceError;
    private boolean isLastErrorOfMigration;
    private long hangsUntil = Long.MIN_VALUE;
    private long readRejectedAt = Long.MIN_VALUE;
    /** The last error or late reply of a circuit. Any reply clears the trouble of {@link #health}. */
    private @Nullable Trouble lastFailure;
    /** The circuit whose opening was logged; null after its recovery. */
    private @Nullable Circuit<C> logged;

    CircuitBreaker(NodeHealth health) {
        this.health = health;
    }

    /** A connection is about to be ready. The node may have restarted, so only its next replies show what it serves. */
    public void connectionOpened(boolean isShared, boolean isConnected) {
        hasConnectedSinceError = true;
        if (isShared && !isConnected) {
            circuits.forEach(Circuit::outdate);
        }
    }

    /** A connection could not be opened, or was lost while it was in use. */
    public void connectionFailed(Trouble trouble, boolean isConnected, long now) {
        isLastErrorOfMigration = false;
        connectionEnded(trouble, isConnected, now, now);
    }

    /** A connection has become overdue. */
    public void fellSilent() {
        hasServedSinceSilence = false;
    }

    /** A connection that was silent from {@code since} on has ended without its reply. */
    public void stayedSilent(Trouble trouble, boolean isConnected, long since, long now) {
        hangsUntil = now + NodeHealth.SILENT_EXCLUSION;
        connectionEnded(trouble, isConnected, since, now);
    }

    private void connectionEnded(Trouble trouble, boolean isConnected, long since, long now) {
        hasConnectedSinceError = false;
        if (!isConnected) {
            lastFailure = trouble;
            circuits.forEach(circuit -> circuit.failed(false, since, now));
        }
    }

    /** The node has given a temporary error to any command. */
    public void repliedWithError(boolean ofMigration) {
        hasConnectedSinceError = false;
        isLastErrorOfMigration = ofMigration;
    }

    /** The node has given an error that other commands of the purpose would get too. */
    public void refused(Purpose purpose, boolean onlyWrites, Trouble trouble, long now) {
        lastFailure = trouble;
        circuit(purpose).failed(onlyWrites, now, now);
    }

    /** The node has not refused a command, although the caller has no timely result. */
    public void accepted(Purpose purpose, boolean isRead) {
        circuit(purpose).endErrors(isRead);
    }

    /** A reply took longer than the timeout of its call. */
    public void answeredLate(Purpose purpose, boolean isRead, long latency, long now) {
        lastFailure = LATE;
        circuit(purpose).answeredLate(isRead, latency, now);
    }

    /** A reply was in time, but shows only the speed of the node. */
    public void answeredWithin(Purpose purpose, long latency) {
        circuit(purpose).answeredWithin(latency);
    }

    /** The node has executed a command within its timeout. */
    public void served(Purpose purpose, boolean isRead, long latency, Circuit.Speed speed, long now) {
        circuit(purpose).served(isRead, latency, speed, now);
        if (purpose == Purpose.KEYS) {
            hasServedSinceSilence = true;
            messages.served(isRead, latency, speed, now);
            other.served(isRead, latency, speed, now);
        }
    }

    /** A plain read has failed fast. */
    public void rejectedRead(long now) {
        readRejectedAt = now;
    }

    public Circuit<C> circuit(Purpose purpose) {
        return switch (purpose) {
            case KEYS, WATCH -> keys;
            case MESSAGES -> messages;
            case OTHER -> other;
        };
    }

    public List<Circuit<C>> circuits() {
        return circuits;
    }

    /** {@return whether a connection is overdue, and no other has served keys since then} */
    public boolean isStalled() {
        return health.isSilent() && !hasServedSinceSilence;
    }

    /** {@return whether the node is silent, or routing still avoids it because a silent connection was given up} */
    public boolean hangs(long now) {
        return health.isSilent() || hangsUntil > now;
    }

    /** {@return whether the node has no working connection, and is unlikely to get one} */
    public boolean isCutOff(boolean isConnected, long now) {
        return !isConnected && (health.isUnreachable() || hangs(now));
    }

    /**
     * {@return whether errors or failed connections have recurred for a second, and are current} That excludes a node
     * that is idle after one error, or migrates a slot. A silent node is judged by its silence alone.
     */
    public boolean keepsFailing(boolean isConnected, long now) {
        if (health.isSilent() || hasConnectedSinceError) {
            return false;
        }
        Streak errors = health.errors();
        boolean haveLasted =
                health.isUnreachable() ? health.isUnavailable(now) : errors.lasts(now) && !isLastErrorOfMigration;
        long nextAttemptAt = Math.max(health.retryAt(), hangsUntil);
        return haveLasted && (isConnected ? errors.isCurrent(now) : errors.isCurrent(nextAttemptAt, now));
    }

    /** {@return whether there is evidence against every call, whatever its purpose} */
    public boolean failsAllCalls(boolean isConnected, long now) {
        return isStalled() || (!isConnected && keepsFailing(false, now));
    }

    public boolean hasRejectedReadAfter(long time) {
        return readRejectedAt > time;
    }

    /** {@return why commands fail fast; null if the node is only silent} */
    public @Nullable Trouble cause() {
        Trouble cause = health.trouble();
        return cause != null || health.isSilent() ? cause : lastFailure;
    }

    /** Notes that a command has failed fast. Returns whether it is the first one since the last recovery. */
    public boolean markOpen(Purpose purpose) {
        boolean isFirst = logged == null;
        // Only a reply for keys shows that keys are served again.
        logged = logged == keys ? keys : circuit(purpose);
        return isFirst;
    }

    /** Notes that a command was served quickly. Returns whether that is the recovery after {@link #markOpen}. */
    public boolean markClosed(Purpose purpose, long now) {
        boolean closes =
                logged != null && (purpose == Purpose.KEYS || logged == circuit(purpose)) && !logged.keepsFailing(now);
        logged = closes ? null : logged;
        return closes;
    }
}
