package io.clusterwire.netty.node;

import io.netty.channel.Channel;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The connections of clients, and what they have in common. */
final class ClientPort {
    final Member member;
    final Settings settings;
    final Subscriptions subscriptions;
    final Network network;
    final Lifetime lifetime;
    final MemoryBudget budget;
    final Dispatcher dispatcher;
    private final NodeLog log;
    private final Set<ClientConnection> connections = new LinkedHashSet<>();
    private long lastId;

    ClientPort(
            Member member,
            CommandCatalog catalog,
            Settings settings,
            Subscriptions subscriptions,
            Network network,
            Lifetime lifetime,
            NodeLog log) {
        this.member = member;
        this.settings = settings;
        this.subscriptions = subscriptions;
        this.network = network;
        this.lifetime = lifetime;
        this.log = log;
        budget = new MemoryBudget(settings.clientMemory);
        dispatcher = new Dispatcher(member, catalog, settings, subscriptions, Collections.unmodifiableSet(connections));
    }

    void accept(Channel channel) {
        ClientConnection client = new ClientConnection(this, channel, ++lastId, log);
        connections.add(client);
        client.open();
        if (connections.size() > settings.maxClients) {
            connections.remove(client);
            client.error("ERR max number of clients reached");
            client.quit();
            lifetime.later(client::resume);
        }
    }

    void remove(ClientConnection client) {
        connections.remove(client);
        subscriptions.remove(client);
        member.pauses.remove(client);
    }

    void closeClients() {
        for (ClientConnection client : List.copyOf(connections)) {
            if (!client.isReplica()) {
                Network.abort(client.channel);
            }
        }
    }
}
