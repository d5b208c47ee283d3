package io.clusterwire.client.internal.recovery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The unanswered requests for keyspace events. Ends a new subscription if all its requests have failed. */
final class EventRequests {
    private final Subscriptions subscriptions;
    /** The requests whose first node has confirmed a channel. */
    private final Map<Channel, Set<EventRequest>> requests = new HashMap<>();
    /** The channels whose plain subscription ends if all their requests fail. */
    private final Set<Channel> provisional = new HashSet<>();

    EventRequests(Subscriptions subscriptions) {
        this.subscriptions = subscriptions;
    }

    /** The first node of a request has confirmed a channel, which is new if it had no plain subscription. */
    void add(Channel channel, EventRequest request, boolean isNew) {
        if (isNew) {
            provisional.add(channel);
        }
        requests.computeIfAbsent(channel, key -> new LinkedHashSet<>()).add(request);
        request.await(channel);
    }

    boolean isProvisional(Channel channel) {
        return provisional.contains(channel);
    }

    /** A caller has got its confirmation, so the subscription stays whatever becomes of the requests. */
    void keep(Channel channel) {
        provisional.remove(channel);
    }

    /** The caller has ended the plain subscription, so no request waits for it any more. */
    void unsubscribed(Channel channel) {
        answerIfConfirmed(channel);
        requests.remove(channel);
        provisional.remove(channel);
    }

    void answerIfConfirmed(Channel channel) {
        if (requests.containsKey(channel) && subscriptions.unconfirmed(channel).isEmpty()) {
            List.copyOf(requests.get(channel)).forEach(request -> request.confirmed(channel));
        }
    }

    List<EventRequest> waitingFor(Subscription subscription) {
        Channel channel = subscription.channel;
        return requests.containsKey(channel)
                        && subscriptions.unconfirmed(channel).contains(subscription)
                ? List.copyOf(requests.get(channel))
                : List.of();
    }

    /** A request has ended. If it has failed, so does the subscription that only it has asked for. */
    void release(Channel channel, EventRequest request, boolean hasSucceeded) {
        Set<EventRequest> waiting = requests.get(channel);
        if (waiting == null || !waiting.remove(request)) {
            return;
        }
        if (waiting.isEmpty()) {
            requests.remove(channel);
        }
        if (hasSucceeded) {
            keep(channel);
        } else if (waiting.isEmpty() && provisional.remove(channel)) {
            subscriptions.cancel(channel, Subscription::isPlain, null);
        }
    }
}
