package io.clusterwire.client.internal.state;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A server of the cluster, known by its address, with the connections to it. */
public final class Node {
    /** What the last topology, or a redirection since, says of a node. */
    enum Role {
        /** It owns no slots, and is not known to have lost any. */
        OTHER,
        PRIMARY,
        /** It owned slots, and does not any more. */
        REPLACED
    }

    /** Belongs to {@link Admission}: the calls that no other node can serve. */
    final Load load = new Load();

    private final InetSocketAddress address;
    /** The host as it was given or reported. The host string of the address changes after a reverse DNS look-up. */
    private final String host;

    private final NodeHealth health = new NodeHealth();
    private final Service<CoreCall> keys = new Service<>();
    private final Service<CoreCall> messages = new Service<>();
    private final Service<CoreCall> other = new Service<>();
    private final List<Service<CoreCall>> services = List.of(keys, messages, other);
    /** The ordinary connections. Each slot always uses the same one. */
    private final @Nullable Link[] ordinary;
    /** Connections for one command at a time that no one uses at present. */
    private final Deque<Link> spare = new ArrayDeque<>(0);

    private @Nullable Link subscriptions;
    private Role role = Role.OTHER;
    private int openLinks;
    private int losses;
    private int calls;
    /** {@link NodeHealth#silences} at the last timely reply to a command with keys. */
    private int silencesWhenServed;

    private long readRefusedAt = Long.MIN_VALUE;
    /** The last error or late reply of a service. Any reply clears the trouble of {@link #health}. */
    private @Nullable Trouble lastFailure;

    /** For the log: the service for which commands have failed fast; null after a recovery. */
    private @Nullable Service<CoreCall> refused;

    private @Nullable String zone;
    private @Nullable NodeId id;

    public Node(InetSocketAddress address, int connections) {
        this.address = address;
        host = address.getHostString();
        ordinary = new Link[Math.min(connections, SlotHash.SLOT_COUNT)];
    }

    public InetSocketAddress address() {
        return address;
    }

    String host() {
        return host;
    }

    public NodeHealth health() {
        return health;
    }

    /** {@return the id that the cluster has reported for the address; null if there is none} */
    public @Nullable NodeId id() {
        return id;
    }

    void identify(@Nullable NodeId reported) {
        id = reported;
    }

    void assume(Role newRole) {
        role = newRole;
    }

    /** An ASK reply has named the node, so it accepts writes. */
    public void imports() {
        role = role == Role.REPLACED ? Role.OTHER : role;
    }

    public boolean isPrimary() {
        return role == Role.PRIMARY;
    }

    public boolean isReplaced() {
        return role == Role.REPLACED;
    }

    /** {@return whether the node has refused READONLY on a connection that is still open} */
    public boolean refusesReadOnly() {
        for (Link link : ordinary) {
            if (link != null && link.greeting().isReadOnlyRefused()) {
                return true;
            }
        }
        return false;
    }

    /** {@return the availability zone that the node reports; null if it is unknown} */
    public @Nullable String zone() {
        return zone;
    }

    public void reportZone(@Nullable String reported) {
        zone = reported;
    }

    /** {@return the unfinished calls that count for this node} */
    public int calls() {
        return calls;
    }

    public Service<CoreCall> service(Purpose purpose) {
        return switch (purpose) {
            case KEYS, WATCH -> keys;
            case MESSAGES -> messages;
            case OTHER -> other;
        };
    }

    public List<Service<CoreCall>> services() {
        return services;
    }

    /** The node has answered a command with keys in time. */
    public void servedKeys() {
        silencesWhenServed = health.silences();
    }

    /** {@return whether the node has served keys since a connection last became overdue} */
    public boolean servesDespiteSilence() {
        return silencesWhenServed == health.silences();
    }

    /** {@return whether an ordinary connection {@linkplain Link#works works}} */
    public boolean hasWorkingLink() {
        for (Link link : ordinary) {
            if (link != null && link.works()) {
                return true;
            }
        }
        return false;
    }

    /** A connection has failed, or was silent from {@code since} on. That concerns all calls unless another works. */
    public void linkFailed(Trouble trouble, long since, long now) {
        if (!hasWorkingLink()) {
            lastFailure = trouble;
            services.forEach(service -> service.failed(false, since, now));
        }
    }

    /** A connection is about to be ready. The node may have restarted, so only its next replies show what it serves. */
    public void linkOpened(Link link) {
        health.outdateErrors();
        if (link.use() == Link.Use.ORDINARY && !hasWorkingLink()) {
            services.forEach(Service::outdate);
        }
    }

    /** {@return whether the node {@linkplain NodeHealth#keepsFailing keeps failing}, as far as the core knows now} */
    public boolean isDown(long now) {
        return health.keepsFailing(now) && health.hasCurrentError(hasWorkingLink(), now);
    }

    /**
     * {@return whether a service has just failed, or the next late reply is on its way} After a pause, neither holds.
     */
    public boolean stillFails(Service<CoreCall> service, long now) {
        if (service.hasCurrentFailure(now)) {
            return true;
        }
        for (Link link : ordinary) {
            CoreCall first = link == null ? null : link.first();
            if (first != null && now - first.writtenAt() >= NodeHealth.FAILING_AFTER) {
                return true;
            }
        }
        return false;
    }

    /** {@return the failure of a command that has failed fast} */
    public Trouble refusal() {
        return new Trouble(Reason.OVERLOAD, "not sent, because " + this + " is failing", null, true)
                .after(causeOfRefusal());
    }

    /** {@return why commands fail fast; null if the node is only silent} */
    public @Nullable Trouble causeOfRefusal() {
        Trouble cause = health.trouble();
        return cause != null || health.isSilent() ? cause : lastFailure;
    }

    /** Notes that a command has failed fast. Returns whether it is the first one since the last recovery. */
    public boolean startRefusals(Purpose purpose) {
        boolean isFirst = refused == null;
        // Only a reply for keys shows that keys are served again.
        refused = refused == keys ? keys : service(purpose);
        return isFirst;
    }

    /** Notes that a command was served quickly. Returns whether that is the recovery from refusals. */
    public boolean endRefusals(Purpose purpose, long now) {
        boolean ends = refused != null
                && (purpose == Purpose.KEYS || refused == service(purpose))
                && !refused.keepsFailing(now);
        refused = ends ? null : refused;
        return ends;
    }

    /** Sets the reason that {@link #refusal} gives. */
    public void noteFailure(Trouble trouble) {
        lastFailure = trouble;
    }

    /** A plain read has failed fast. */
    public void refusedRead(long now) {
        readRefusedAt = now;
    }

    public boolean hasRefusedReadAfter(long time) {
        return readRefusedAt > time;
    }

    void countCalls(int change) {
        calls += change;
    }

    /** {@return which of the ordinary connections a slot uses} */
    public int placeOf(int slot) {
        return ordinary.length == 1 ? 0 : Math.floorMod(slot, ordinary.length);
    }

    public @Nullable Link ordinary(int place) {
        return ordinary[place];
    }

    public List<Link> ordinary() {
        return Arrays.stream(ordinary).filter(Objects::nonNull).toList();
    }

    public @Nullable Link subscriptions() {
        return subscriptions;
    }

    public @Nullable Link spare() {
        return spare.peek();
    }

    void addSpare(Link link) {
        spare.push(link);
    }

    void removeSpare(Link link) {
        spare.remove(link);
    }

    public void attach(Link link) {
        openLinks++;
        if (link.use() == Link.Use.ORDINARY) {
            ordinary[link.place()] = link;
        } else if (link.use() == Link.Use.SUBSCRIPTIONS && subscriptions == null) {
            subscriptions = link;
        }
    }

    /** Makes a second connection for subscriptions the first one. */
    public void prefer(Link link) {
        subscriptions = link;
    }

    public void detach(Link link) {
        openLinks--;
        if (link.use() == Link.Use.ORDINARY) {
            ordinary[link.place()] = null;
            losses += link.isReady() ? 1 : 0;
        } else if (link == subscriptions) {
            subscriptions = null;
        }
    }

    boolean hasLinks() {
        return openLinks > 0;
    }

    /** {@return how many ordinary connections ended after their greeting} The node may have restarted each time. */
    public int losses() {
        return losses;
    }

    @Override
    public String toString() {
        return host + ':' + address.getPort();
    }
}
