package io.clusterwire.client.internal.engine;

import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.internal.command.CommandParser;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Opens, greets, authenticates and closes the connections to the nodes. */
final class Connections {
    /** Takes care of what happens to connections. */
    interface Listener {
        /** The connection is gone. Its calls are still in its queues. */
        void lost(Link link, Trouble trouble);

        /** The timer of the connection is due. */
        void check(Link link);
    }

    /** The longest delay after a refusal, so that each new command soon gets a current answer. */
    static final long REFUSED_DELAY = 200;

    private static final long FIRST_DELAY = 50;
    private static final long LONGEST_DELAY = 5_000;

    private final Timers timers;
    private final RandomGenerator random;
    private final Links links;
    private final Calls calls;
    private final Counters counters;
    private final Listener listener;
    /** With the current credentials. */
    private ClientOptions options;

    Connections(
            ClientOptions options,
            Timers timers,
            RandomGenerator random,
            Links links,
            Calls calls,
            Counters counters,
            Listener listener) {
        this.options = options;
        this.timers = timers;
        this.random = random;
        this.links = links;
        this.calls = calls;
        this.counters = counters;
        this.listener = listener;
    }

    /** {@return a connection for a call; null before {@link Node#retryAt}, while it drains, or above the limit} */
    @Nullable
    Link link(Node node, Call call) {
        return switch (call.use) {
            case ORDINARY -> ordinary(node, call.slot);
            case EXCLUSIVE -> call.session == null ? exclusive(node) : ofSession(node, call.session);
            case SUBSCRIPTIONS -> subscriptions(node);
        };
    }

    private @Nullable Link ordinary(Node node, int slot) {
        int place = node.links.length == 1 ? 0 : Math.floorMod(slot, node.links.length);
        Link link = node.links[place];
        if (link == null) {
            link = open(node, Link.Use.ORDINARY, place);
            node.links[place] = link;
        }
        return link == null || link.draining ? null : link;
    }

    private @Nullable Link exclusive(Node node) {
        Link link = node.spare.poll();
        if (link == null) {
            return open(node, Link.Use.EXCLUSIVE, 0);
        }
        link.spare = false;
        return link;
    }

    private @Nullable Link ofSession(Node node, Session session) {
        Link link = session.link;
        if (link == null) {
            link = exclusive(node);
            session.link = link;
            if (link != null) {
                link.session = session;
            }
        }
        return link;
    }

    private @Nullable Link subscriptions(Node node) {
        if (node.subscriptions == null) {
            node.subscriptions = open(node, Link.Use.SUBSCRIPTIONS, 0);
        }
        return node.subscriptions;
    }

    /** {@return whether the limit forbids another connection} */
    boolean isFull(Link.Use use) {
        return links.size() >= options.maxLinks() - (use == Link.Use.EXCLUSIVE ? options.maxLinks() / 10 : 0);
    }

    private @Nullable Link open(Node node, Link.Use use, int place) {
        if (node.retryAt > timers.now()) {
            return null;
        }
        if (isFull(use)) {
            links.all().stream()
                    .filter(link -> link.isIdle() && (link.spare || link.use == Link.Use.ORDINARY))
                    .findFirst()
                    .ifPresent(this::drain);
            if (isFull(use)) {
                return null;
            }
        }
        Link link = new Link(links.nextId(), node, use, place, new Greeting(), options.limits(), listener::check);
        link.heard(timers.now());
        links.open(link);
        node.openLinks++;
        counters.openedLinks++;
        watch(link);
        return link;
    }

    /** The host has opened the connection. */
    void connected(Link link) {
        if (link.state == Link.State.CONNECTING) {
            link.state = Link.State.GREETING;
            link.heard(timers.now());
            link.greeting.start(options);
        }
        links.offer(link);
    }

    /** Takes a reply to the greeting. */
    void greeted(Link link, ReplyFrame reply) {
        connected(link);
        Greeting greeting = link.greeting;
        Greeting.Result result = greeting.reply(reply.value());
        if (result == Greeting.Result.READY) {
            link.state = Link.State.READY;
            link.node.zone = greeting.zone();
            link.node.slowGreetings = 0;
            if (!greeting.uses(options)) {
                sendCredentials(link);
            }
        } else if (result != Greeting.Result.UNFINISHED) {
            boolean isFinal = result == Greeting.Result.REFUSED && greeting.uses(options);
            String text = link.node + " refuses the connection: " + greeting.refusal();
            close(
                    link,
                    Link.End.REFUSED,
                    isFinal ? new Trouble(Reason.REFUSED_CONNECTION, text) : Trouble.temporary(text));
        }
        links.offer(link);
    }

    boolean hasPassword() {
        return options.password() != null;
    }

    /** Changes the credentials of all connections. */
    void authenticate(String user, String password) {
        if (!user.equals(options.user()) || !password.equals(options.password())) {
            options = options.withPassword(user, password);
            links.all().stream().filter(Link::isReady).forEach(this::sendCredentials);
        }
    }

    private void sendCredentials(Link link) {
        // With the user, also the default one, unless the server may be too old for that.
        String password = Objects.requireNonNull(options.password());
        String[] words = link.greeting.isResp3()
                ? new String[] {"AUTH", options.user(), password}
                : Greeting.auth(options.user(), password);
        // A subscriber in RESP2 is refused too. The greeting of the next connection succeeds, or reports the error.
        sendOrReplace(link, words);
    }

    /** Closes a connection from our side. */
    void close(Link link, Link.End end, Trouble trouble) {
        if (!link.closed) {
            links.close(link);
            lost(link, end, trouble);
        }
    }

    /** The host reports that the connection was closed, or could not be opened. */
    void closed(Link link, @Nullable Throwable cause, boolean isRefused) {
        links.remove(link);
        boolean wasOpen = link.state != Link.State.CONNECTING;
        String text = wasOpen
                ? "connection to " + link.node + " lost" + (link.isReady() ? "" : " during its setup")
                : "cannot connect to " + link.node;
        Trouble trouble = new Trouble(isRefused ? Reason.REFUSED_CONNECTION : Reason.CONNECTION_LOST, text);
        lost(
                link,
                isRefused ? Link.End.REFUSED : wasOpen ? Link.End.LOST : Link.End.UNREACHABLE,
                trouble.because(cause));
    }

    /** Closes all connections, without regard to their calls. */
    void closeAll() {
        for (Link link : links.all()) {
            links.close(link);
            counters.closed(Link.End.SHUTDOWN);
        }
    }

    private void lost(Link link, Link.End end, Trouble trouble) {
        timers.cancel(link);
        counters.closed(end);
        Node node = link.node;
        node.openLinks--;
        node.losses += link.isReady() && link.use == Link.Use.ORDINARY ? 1 : 0;
        switch (link.use) {
            case ORDINARY -> node.links[link.place] = null;
            case EXCLUSIVE -> {
                node.spare.remove(link);
                if (link.session != null) {
                    link.session.lostLink(trouble);
                }
            }
            case SUBSCRIPTIONS -> node.subscriptions = null;
        }
        if (end != Link.End.ABANDONED && end != Link.End.UNUSED && (!link.isReady() || !link.isIdle())) {
            node.trouble = trouble;
            node.failures++;
            long delay = link.isReady() && node.failures == 1 ? 0 : delay(node.failures);
            node.retryAt = timers.now() + (trouble.isRefusal() ? Math.min(delay, REFUSED_DELAY) : delay);
        }
        listener.lost(link, trouble);
    }

    private long delay(int failures) {
        long limit = Math.min(FIRST_DELAY << Math.min(failures - 1, Byte.SIZE), LONGEST_DELAY);
        return 1 + random.nextLong(limit);
    }

    /** Keeps an exclusive connection for the next call, if nothing uses it any more. */
    void release(Link link) {
        if (!link.closed && !link.spare && !link.draining && link.session == null && link.isIdle()) {
            link.spare = true;
            link.node.spare.push(link);
            watch(link);
        }
    }

    /** Gives back the connection of a session that has ended, without the keys that it watched. */
    void releaseIfOver(Session session) {
        Link link = session.link;
        if (session.isOver() && link != null) {
            session.leaveLink();
            sendOrReplace(link, "UNWATCH");
        }
    }

    /** Sends a command without which the connection cannot be used further. */
    private void sendOrReplace(Link link, String... words) {
        send(
                link,
                new ReplyHandler() {
                    @Override
                    public void reply(Call call, ReplyFrame reply) {
                        if (reply.isError()) {
                            drain(link);
                        }
                    }

                    @Override
                    public void failed(Call call, Trouble trouble) {
                        drain(link);
                    }
                },
                words);
    }

    /** Sends a command on this connection or not at all. */
    void send(Link link, @Nullable ReplyHandler handler, String... words) {
        Call call = calls.internal(CommandParser.encode(words), handler, Timers.NEVER);
        call.use = link.use;
        call.once = true;
        add(link, call);
    }

    void add(Link link, Call call) {
        call.link = link;
        call.state = Call.State.UNWRITTEN;
        link.unwritten.add(call);
        links.offer(link);
    }

    /** Writes what waits for the connection of the last event. */
    void write(ByteBuf out) {
        Link link = links.write();
        if (!link.closed) {
            link.writeTo(out, timers.now(), counters);
            watch(link);
        }
    }

    private void watch(Link link) {
        long at = timers.now() + Liveness.SUSPICION;
        if (!link.isScheduled() || link.dueAt > at) {
            timers.schedule(link, at);
        }
    }

    /** Closes a connection as soon as its calls are answered. Until then, it takes no new ones. */
    void drain(Link link) {
        link.draining = true;
        link.node.spare.remove(link);
        closeIfDrained(link);
    }

    void closeIfDrained(Link link) {
        if (link.draining && link.isIdle()) {
            close(link, Link.End.UNUSED, Trouble.temporary("connection to " + link.node + " closed"));
        }
    }

    List<Link> all() {
        return links.all();
    }
}
