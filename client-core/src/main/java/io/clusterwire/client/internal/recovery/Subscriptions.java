package io.clusterwire.client.internal.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.client.TopologyPolicy;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.send.Dispatcher;
import io.clusterwire.client.internal.state.Call;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.Link;
import io.clusterwire.client.internal.state.Node;
import io.clusterwire.client.internal.state.ReplyHandler;
import io.clusterwire.client.internal.state.Shard;
import io.clusterwire.client.internal.state.Timer;
import io.clusterwire.client.internal.state.Timers;
import io.clusterwire.client.internal.state.Trouble;
import io.clusterwire.client.internal.wire.Confirmations;
import io.clusterwire.client.internal.wire.ReplyFrame;
import io.clusterwire.resp.ErrorReply;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespText;
import io.clusterwire.slot.SlotHash;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The channels and patterns that the host has subscribed to, and the connection of each. A subscription that a node ends, or that is lost with its
 * connection, is renewed, and sharded channels follow the primary of their slot. The host sees the push that confirms the renewal: messages before it may be
 * lost. A subscription at a node that the host has named stays at that node, beside those of the same channel at others.
 */
public final class Subscriptions extends Timer {
    /** After this time, a subscription that was refused is tried again. */
    private static final long RETRY_DELAY = 1_000;

    private final Timers timers;
    private final Cluster cluster;
    private final TopologyPolicy<Node, Shard> topology;
    private final Calls calls;
    private final Dispatcher dispatcher;
    private final Map<Channel, List<Subscription>> subscriptions = new LinkedHashMap<>();

    public Subscriptions(
            Timers timers, Cluster cluster, TopologyPolicy<Node, Shard> topology, Calls calls, Dispatcher dispatcher) {
        this.timers = timers;
        this.cluster = cluster;
        this.topology = topology;
        this.calls = calls;
        this.dispatcher = dispatcher;
    }

    /**
     * @param kind the push that confirms the subscription: subscribe, psubscribe or ssubscribe
     * @param name one character for each byte
     */
    private record Channel(String kind, String name) {
        int slot() {
            return kind.equals(Push.SSUBSCRIBE) ? SlotHash.slot(name.getBytes(ISO_8859_1)) : Call.NO_SLOT;
        }
    }

    private final class Subscription implements ReplyHandler {
        final Channel channel;
        /** The node that the host has named; null for any that serves the channel. */
        final @Nullable InetSocketAddress named;
        /** The connection that delivers the messages; null for none. */
        @Nullable
        Link link;
        /** The core has sent a command that renews the subscription. */
        boolean renewing;

        Subscription(Channel channel, @Nullable InetSocketAddress named) {
            this.channel = channel;
            this.named = named;
        }

        boolean isMisplaced() {
            Link place = link;
            Shard owner = channel.slot() < 0 || named != null ? null : cluster.owner(channel.slot());
            return place == null || (owner != null && owner.primary() != place.node());
        }

        void renew() {
            if (!renewing) {
                renewing = true;
                send(channel.kind, channel, named == null ? null : cluster.node(named), this);
            }
        }

        @Override
        public void reply(Call call, ReplyFrame reply) {
            renewing = false;
            if (reply.isError()) {
                retryLater();
            }
        }

        @Override
        public void failed(Call call, Trouble trouble) {
            renewing = false;
            retryLater();
        }
    }

    private void retryLater() {
        if (!isScheduled()) {
            timers.schedule(this, timers.now() + RETRY_DELAY);
        }
    }

    /** Takes a push that starts or ends a subscription. Returns whether it confirms one of the names of the call that is answered next. */
    public boolean take(Link link, Push push, @Nullable Call first) {
        String kind = push.kind();
        String name = push.size() > 0 && push.get(0).bare() instanceof RespText text
                ? new String(text.toByteArray(), ISO_8859_1)
                : null;
        Confirmations expected = first == null ? null : first.traits().confirmations();
        Call confirmed = expected != null && expected.matches(kind, name) ? first : null;
        if (name != null && kind.endsWith(Push.UNSUBSCRIBE)) {
            ended(link, new Channel(kind.replace(Push.UNSUBSCRIBE, Push.SUBSCRIBE), name), confirmed);
        } else if (name != null && confirmed != null) {
            begun(link, new Channel(kind, name), confirmed);
        }
        return confirmed != null;
    }

    /** {@return whether an error belongs to a SUNSUBSCRIBE that counts as confirmed, and not to the next call} */
    public static boolean isStray(Call next, ReplyFrame error) {
        return next.traits().use() == Link.Use.SUBSCRIPTIONS
                && next.traits().confirmations() == null
                && (error.hasCode(ErrorReply.MOVED) || error.hasCode(ErrorReply.CLUSTERDOWN));
    }

    private List<Subscription> of(Channel channel) {
        return subscriptions.getOrDefault(channel, List.of());
    }

    private List<Subscription> all() {
        return subscriptions.values().stream().flatMap(List::stream).toList();
    }

    private void begun(Link link, Channel channel, Call call) {
        Node node = call.node();
        InetSocketAddress named = node == null ? null : node.address();
        Subscription subscription = of(channel).stream()
                .filter(one -> Objects.equals(one.named, named))
                .findFirst()
                .orElse(null);
        if (subscription == null && call.owner() == null) {
            end(channel, link); // The host has ended it meanwhile.
            return;
        }
        if (subscription == null) {
            subscription = new Subscription(channel, named);
            subscriptions.computeIfAbsent(channel, key -> new ArrayList<>(1)).add(subscription);
        }
        Link old = subscription.link;
        subscription.link = link;
        end(channel, old);
    }

    private void ended(Link link, Channel channel, @Nullable Call call) {
        for (Subscription subscription : List.copyOf(of(channel))) {
            boolean isHere = subscription.link == link;
            if (call != null
                    && !call.traits().isInternal()
                    && (call.node() == null || isHere || link.node().address().equals(subscription.named))) {
                subscriptions.computeIfPresent(
                        channel, (key, rest) -> rest.remove(subscription) && rest.isEmpty() ? null : rest);
                if (!isHere) {
                    end(channel, subscription.link);
                }
            } else if (isHere) {
                subscription.link = null;
                topology.stale(link.node(), timers.now());
                subscription.renew();
            }
        }
    }

    /** Ends the subscription of a channel on a connection, unless it is still needed there. */
    private void end(Channel channel, @Nullable Link link) {
        if (link != null && !link.isClosed() && of(channel).stream().noneMatch(one -> one.link == link)) {
            send(channel.kind.replace(Push.SUBSCRIBE, Push.UNSUBSCRIBE), channel, link.node(), null);
        }
    }

    /** {@return whether a connection has a subscription for which the host has named the node} */
    boolean isNamed(Link link) {
        return link.use() == Link.Use.SUBSCRIPTIONS
                && all().stream().anyMatch(one -> one.link == link && one.named != null);
    }

    /** Renews what was subscribed on a connection that is lost. */
    public void lost(Link link) {
        if (link.use() != Link.Use.SUBSCRIPTIONS) {
            return;
        }
        for (Subscription subscription : all()) {
            if (subscription.link == link) {
                subscription.link = null;
                subscription.renew();
            }
        }
    }

    /** Lets the sharded channels follow their slots. */
    void renewMisplaced() {
        all().stream().filter(Subscription::isMisplaced).forEach(Subscription::renew);
    }

    private void send(String kind, Channel channel, @Nullable Node node, @Nullable ReplyHandler handler) {
        List<String> names = List.of(channel.name);
        Call call = calls.internal(CommandParser.encode(names, kind.toUpperCase(Locale.ROOT)), handler, Timers.NEVER);
        call.traits().asSubscription(new Confirmations(kind, names));
        call.address(channel.slot(), node);
        if (node != null) {
            call.tryOnce();
        }
        dispatcher.dispatch(call);
    }

    @Override
    protected void due() {
        renewMisplaced();
    }
}
