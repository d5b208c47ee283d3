package io.clusterwire.client.internal.pubsub;

import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Node;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of the plain subscriptions to keyspace events: at which nodes each belongs, and which calls wait for it.
 *
 * <p>Such a channel has one {@link Subscription} at each primary, and none at a replica, which repeats some events of
 * its primary and lacks others, such as {@code expired}.
 *
 * <p>A channel of only expiries also has a <em>standby</em> at each other member. A promoted replica publishes the
 * expiries of the whole outage before a client can notice the failover. Until then it publishes none, so none comes
 * twice. No call waits for a standby, and the driver learns nothing of it.
 */
final class KeyspaceEvents {
    /** The unanswered requests whose first node has confirmed a channel. */
    private static final class Waiting {
        final Set<EventRequest> requests = new LinkedHashSet<>();
        /** Whether the plain subscription ends if all these requests fail. */
        boolean isProvisional;
    }

    /**
     * The channels of an unanswered request.
     *
     * @param channels those that its first node has confirmed
     * @param missing those of them that another primary has not confirmed
     */
    private record Progress(Set<Channel> channels, Set<Channel> missing) {}

    private final Subscriptions subscriptions;
    private final Cluster cluster;
    private final Map<Channel, Waiting> waiting = new HashMap<>();
    private final Map<EventRequest, Progress> progress = new HashMap<>();
    private final Set<Subscription> standbys = new HashSet<>();

    KeyspaceEvents(Subscriptions subscriptions, Cluster cluster) {
        this.subscriptions = subscriptions;
        this.cluster = cluster;
    }

    /** The first node of a request has confirmed a channel, which is new if it had no plain subscription. */
    void add(Channel channel, EventRequest request, boolean isNew) {
        Waiting ofChannel = waiting.computeIfAbsent(channel, key -> new Waiting());
        ofChannel.isProvisional |= isNew;
        ofChannel.requests.add(request);
        Progress ofRequest =
                progress.computeIfAbsent(request, key -> new Progress(new LinkedHashSet<>(), new LinkedHashSet<>()));
        ofRequest.channels.add(channel);
        ofRequest.missing.add(channel);
    }

    /** Subscribes at the other nodes to a channel that its first node has confirmed. */
    void spread(Channel channel) {
        follow(channel, cluster.shards());
        perNode(channel).stream().filter(one -> one.link() == null).toList().forEach(Subscription::renew);
    }

    /** Adapts all channels to the topology. The new subscriptions have to be renewed. */
    void followTopology() {
        List<Channel> channels = subscriptions
                .all()
                .filter(one -> one.isPerNode)
                .map(one -> one.channel)
                .distinct()
                .toList();
        List<Node> primaries = channels.isEmpty() ? List.of() : cluster.shards();
        channels.forEach(channel -> follow(channel, primaries));
        channels.forEach(this::answerIfConfirmed);
    }

    private void follow(Channel channel, List<Node> primaries) {
        if (primaries.isEmpty()) {
            return;
        }
        Set<InetSocketAddress> publishers = new LinkedHashSet<>();
        primaries.forEach(primary -> publishers.add(primary.address()));
        Set<InetSocketAddress> wanted = new LinkedHashSet<>(publishers);
        if (channel.hasOnlyExpiries()) {
            cluster.members().forEach(member -> wanted.add(member.address()));
        }
        subscriptions.cancel(channel, one -> one.isPerNode && !wanted.contains(one.named), null);
        perNode(channel).forEach(one -> wanted.remove(one.named));
        wanted.forEach(address -> subscriptions.add(channel, address, CoreCall.NO_SLOT, true));
        for (Subscription one : perNode(channel)) {
            if (!publishers.contains(one.named)) {
                standbys.add(one);
            } else if (standbys.remove(one)) {
                one.renew(); // Its push tells the driver that the last messages of the former primary may be lost.
            }
        }
    }

    boolean isStandby(Subscription subscription) {
        return standbys.contains(subscription);
    }

    void cancelled(Subscription subscription) {
        standbys.remove(subscription);
    }

    private List<Subscription> perNode(Channel channel) {
        return subscriptions.of(channel).stream().filter(one -> one.isPerNode).toList();
    }

    /** {@return the subscriptions of a channel that their primaries have not confirmed} */
    private List<Subscription> unconfirmed(Channel channel) {
        return perNode(channel).stream()
                .filter(one -> one.link() == null && !isStandby(one))
                .toList();
    }

    /** {@return the subscriptions for which a request waits} */
    List<Subscription> unconfirmed(EventRequest request) {
        Progress ofRequest = progress.get(request);
        return ofRequest == null
                ? List.of()
                : ofRequest.missing.stream()
                        .flatMap(channel -> unconfirmed(channel).stream())
                        .toList();
    }

    boolean isConfirmed(EventRequest request) {
        Progress ofRequest = progress.get(request);
        return ofRequest == null || ofRequest.missing.isEmpty();
    }

    /** {@return whether the driver must not see the confirmation of a subscription, because it is no renewal} */
    boolean isUnannounced(Subscription subscription) {
        Waiting ofChannel = waiting.get(subscription.channel);
        return isStandby(subscription) || (subscription.isPerNode && ofChannel != null && ofChannel.isProvisional);
    }

    /** A caller has got its confirmation, so the subscription stays whatever becomes of the requests. */
    void keep(Channel channel) {
        Waiting ofChannel = waiting.get(channel);
        if (ofChannel != null) {
            ofChannel.isProvisional = false;
        }
    }

    /** The caller has ended the plain subscription, so no request waits for it any more. */
    void unsubscribed(Channel channel) {
        answerIfConfirmed(channel);
        waiting.remove(channel);
    }

    void answerIfConfirmed(Channel channel) {
        Waiting ofChannel = waiting.get(channel);
        if (ofChannel == null || !unconfirmed(channel).isEmpty()) {
            return;
        }
        for (EventRequest request : List.copyOf(ofChannel.requests)) {
            Progress ofRequest = progress.get(request);
            if (ofRequest != null) {
                ofRequest.missing.remove(channel);
                request.answerIfComplete();
            }
        }
    }

    List<EventRequest> waitingFor(Subscription subscription) {
        Waiting ofChannel = waiting.get(subscription.channel);
        return ofChannel != null && unconfirmed(subscription.channel).contains(subscription)
                ? List.copyOf(ofChannel.requests)
                : List.of();
    }

    /** A request has ended. If it has failed, so do the subscriptions that only it has asked for. */
    void release(EventRequest request, boolean hasSucceeded) {
        Progress ofRequest = progress.remove(request);
        if (ofRequest != null) {
            ofRequest.channels.forEach(channel -> release(channel, request, hasSucceeded));
        }
    }

    private void release(Channel channel, EventRequest request, boolean hasSucceeded) {
        Waiting ofChannel = waiting.get(channel);
        if (ofChannel == null || !ofChannel.requests.remove(request)) {
            return;
        }
        ofChannel.isProvisional &= !hasSucceeded;
        if (ofChannel.requests.isEmpty()) {
            waiting.remove(channel);
            if (ofChannel.isProvisional) {
                subscriptions.cancel(channel, Subscription::isPlain, null);
            }
        }
    }
}
