package io.clusterwire.node;

import io.clusterwire.bus.BusMessageType;
import io.clusterwire.bus.NodeFlags;
import io.clusterwire.nodes.ClusterView;
import org.jspecify.annotations.Nullable;

/**
 * The state of a core and its parts. For each input of the host, the parts change the state, and {@link #finish} then updates what depends on it.
 *
 * <table>
 * <caption>Classes by subject</caption>
 * <tr><th>subject</th><th>classes</th></tr>
 * <tr><td>What hosts use</td><td>{@link NodeCore}, {@link NodeOptions}, {@link NodeState}, {@link NodeCommands}, {@link SlotCommands}, {@link BusMessage}</td></tr>
 * <tr><td>Known nodes</td><td>{@link Members}, {@link Member}, {@link Address}, {@link Texts}, {@link Roles}, {@link Handshakes}, {@link Forgotten}</td></tr>
 * <tr><td>Who is alive</td><td>{@link Heartbeat}, {@link Schedule}, {@link Gossip}, {@link FailureDetector}, {@link FailureReports}</td></tr>
 * <tr><td>Who takes over</td><td>{@link Election}, {@link Votes}, {@link Epochs}, {@link ManualFailover}, {@link Migration}</td></tr>
 * <tr><td>Who owns a slot</td><td>{@link Slots}, {@link SlotClaims}, {@link ServingState}</td></tr>
 * <tr><td>Frames and connections</td><td>{@link FrameReader}, {@link FrameHandler}, {@link MessageComposer}, {@link FrameWriter}, {@link Outbox}, {@link Links},
 * {@link Link}, {@link Traffic}</td></tr>
 * <tr><td>Disk and host</td><td>{@link Disk}, {@link Snapshot}, {@link HostEvents}</td></tr>
 * <tr><td>Differences between releases</td><td>{@link ReleaseRules}</td></tr>
 * </table>
 */
final class Node {
    NodeOptions options;
    final Randomness random;
    long now;

    final Members members = new Members();
    final Disk disk = new Disk();
    final Traffic traffic = new Traffic();
    final HostEvents host = new HostEvents();
    final Links links = new Links(this);
    final Outbox outbox = new Outbox(this);
    final Slots slots = new Slots(this);
    final Epochs epochs = new Epochs(this);
    final Roles roles = new Roles(this);
    final SlotClaims claims = new SlotClaims(this);
    final Handshakes handshakes = new Handshakes(this);
    final Forgotten forgotten = new Forgotten(this);
    final Gossip gossip = new Gossip(this);
    final Heartbeat heartbeat = new Heartbeat(this);
    final FailureDetector failures = new FailureDetector(this);
    final Election election = new Election(this);
    final Votes votes = new Votes(this);
    final ManualFailover manualFailover = new ManualFailover(this);
    final Migration migration = new Migration(this);
    final Schedule schedule;
    final ServingState serving;
    final Member self;

    /** The own replication offset, unsigned. */
    long replicationOffset;
    /** Until when the data is known to be current, 0 if there has been no synchronisation. */
    long dataTime;

    boolean isCopyUnusable;

    /** Number of changes of the table. */
    int changes;

    private boolean isDirty = true;
    private boolean announces;

    Node(NodeOptions options, @Nullable ClusterView saved, long seed, long now) {
        this.options = options;
        this.now = now;
        random = new Randomness(seed);
        schedule = new Schedule(now + 1 + random.below(Schedule.TICK_MILLIS));
        serving = new ServingState(this);
        self = saved == null ? members.add(random.id(), NodeFlags.MASTER, now) : Snapshot.load(this, saved);
        self.change(0, NodeFlags.MYSELF);
        if (self.shard == null) {
            self.shard = options.rules.newShard(random);
        }
        reconfigure(options);
    }

    void reconfigure(NodeOptions changed) {
        options = changed;
        String ip = changed.address.ip();
        self.address(ip.isEmpty() ? changed.address.orFrom(self.address().ip()) : changed.address);
        self.texts = changed.texts;
        self.change(NodeFlags.NOFAILOVER, changed.noFailover ? NodeFlags.NOFAILOVER : 0);
        changed();
    }

    /** The table has changed: nodes, flags, roles, slots or epochs. */
    void changed() {
        changes++;
        isDirty = true;
        disk.save();
    }

    /** Called for changes that must be on disk before peers learn of them. */
    void changedDurably() {
        changed();
        disk.saveDurably();
    }

    /** Sends the new state to all nodes after this input. */
    void announce() {
        announces = true;
    }

    void begin(long time) {
        boolean isSetBack = time < now;
        now = time;
        if (isSetBack) {
            heartbeat.clockSetBack();
            election.reset();
        }
    }

    void finish() {
        do {
            if (isDirty) {
                isDirty = false;
                serving.evaluate();
            }
            manualFailover.step();
            election.step();
        } while (isDirty);
        if (announces) {
            announces = false;
            outbox.broadcast(BusMessageType.PONG, null);
        }
    }

    void tick() {
        schedule.advance(now);
        for (int i = schedule.takeDue(0); i >= 0; i = schedule.takeDue(i + 1)) {
            heartbeat.check(i);
        }
        if (schedule.takeRandomPing()) {
            heartbeat.pingRandom();
        }
        manualFailover.tick();
        migration.tick();
        isDirty |= serving.isWaiting();
    }

    long deadline() {
        return schedule.deadline(
                serving.isWaiting() || manualFailover.isRunning() || election.isActive() || migration.isWaiting());
    }

    void remove(Member member) {
        links.close(member.outbound);
        links.close(member.inbound);
        failures.removed(member);
        manualFailover.removed(member);
        election.removed(member);
        slots.removed(member);
        roles.removed(member);
        schedule.forget(member.index);
        members.remove(member);
        changed();
    }
}
