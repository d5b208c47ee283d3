package io.clusterwire.testkit.internal.control;

import io.clusterwire.nodes.reply.ReplyReader;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testkit.internal.backend.InProcessNode;
import io.clusterwire.testkit.internal.backend.KitConnection;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Poll;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands and waits of one operation. Not thread-safe. */
public final class Control implements AutoCloseable {
    private static final int TRIES = 5;

    final Cluster cluster;
    private final Duration replyLimit;
    private final Map<Node, List<KitConnection>> connections = new HashMap<>();
    private Poll.Check precondition = Optional::empty;

    Control(Cluster cluster, Duration replyLimit) {
        this.cluster = cluster;
        this.replyLimit = replyLimit;
    }

    /** Sends commands that may be repeated: another thread of the test can be closing client connections. Throws if a reply is an error. */
    public List<RespValue> askAll(Node node, List<? extends List<?>> commands) throws IOException {
        List<RespValue> replies = send(node, commands);
        for (int i = 0; i < replies.size(); i++) {
            KitConnection.checked(node, commands.get(i), replies.get(i));
        }
        return replies;
    }

    /** As {@link #askAll}, for one command. */
    public RespValue ask(Node node, Object... words) throws IOException {
        return askAll(node, List.of(List.of(words))).get(0);
    }

    /** As {@link #askAll}, in a database. */
    List<RespValue> askIn(Node node, int database, List<List<Object>> commands) throws IOException {
        List<List<Object>> all = new ArrayList<>(commands);
        all.add(0, List.of("SELECT", database));
        return askAll(node, all).subList(1, all.size());
    }

    /** As {@link #askAll}, but returns errors. */
    List<RespValue> send(Node node, List<? extends List<?>> commands) throws IOException {
        return send(node, commands, commands.size());
    }

    /**
     * Sends commands that a node may lack. Java nodes get only those that they have, because they log the others as
     * problems of the test.
     */
    List<RespValue> sendOptional(Node node, List<List<String>> commands) throws IOException {
        List<List<String>> known = commands.stream()
                .filter(command ->
                        !(node instanceof InProcessNode) || command.get(0).matches("CLIENT|CONFIG|SCRIPT"))
                .toList();
        return send(node, known);
    }

    /** As {@link #send}, in any order, with at most this many commands on one connection. */
    List<RespValue> send(Node node, List<? extends List<?>> commands, int depth) throws IOException {
        List<KitConnection> open = connections.computeIfAbsent(node, key -> new ArrayList<>());
        for (int tries = 1; ; tries++) {
            node.requireResponsive();
            try {
                while (open.size() * depth < commands.size()) {
                    open.add(new KitConnection(node, replyLimit));
                }
                for (int from = 0; from < commands.size(); from += depth) {
                    open.get(from / depth).write(commands.subList(from, Math.min(from + depth, commands.size())));
                }
                List<RespValue> replies = new ArrayList<>();
                for (int from = 0; from < commands.size(); from += depth) {
                    replies.addAll(open.get(from / depth).read(Math.min(depth, commands.size() - from)));
                }
                return replies;
            } catch (IOException e) {
                open.forEach(KitConnection::close);
                open.clear();
                if (tries == TRIES || e instanceof SocketTimeoutException) {
                    throw new IOException("no reply from " + node + ": " + e.getMessage(), e);
                }
            }
        }
    }

    /** {@return what a node reports now} */
    public Status status(Node node) throws IOException {
        List<RespValue> replies =
                askAll(node, List.of(List.of("CLUSTER", "NODES"), List.of("INFO"), List.of("CLUSTER", "INFO")));
        Status status =
                new Status(node, ReplyReader.NODES.read(replies.get(0)), KitConnection.fields(replies.subList(1, 3)));
        node.identify(status.self().id());
        cluster.history.note(status);
        if (status.isPrimary() && node.isReplicationPaused() && !node.isLoading()) {
            node.pauseReplication(false); // No operation returns with a new primary that is still paused.
        }
        if (status.self().slotCount() > 0) {
            cluster.lastSlots.put(node, status.self().firstSlot(0));
        } else {
            cluster.lastSlots.remove(node);
        }
        return status;
    }

    /** {@return what the members report now} */
    public Survey survey() throws IOException {
        List<Status> all = new ArrayList<>();
        for (Node node : cluster.nodes()) {
            if (node.isReachable()) {
                all.add(status(node));
            }
        }
        Survey survey = new Survey(cluster, all);
        cluster.heldMoves.replaceAll((slot, shard) -> survey.shardNow(shard));
        return survey;
    }

    /** Waits, and describes the cluster if the time is up. */
    public void await(String what, Poll.Check check) {
        Poll.until(
                what,
                cluster.backend.setup.waitLimit(),
                () -> cluster.backend.isClosed() ? Optional.empty() : check.problem(),
                () -> Report.of(cluster));
        cluster.backend.requireOpen();
    }

    /** Waits for news to spread on the bus. A long node timeout, which would delay that, is shortened as far as it causes no failover. */
    public void awaitGossip(String what, Poll.Check check) {
        awaitWith(new ShortTimeouts(this, false), what, check);
    }

    /** Waits for nodes to notice failures. A long node timeout is shortened at all of them. */
    public void awaitDetection(String what, Poll.Check check) {
        awaitWith(new ShortTimeouts(this, true), what, check);
    }

    private void awaitWith(ShortTimeouts timeouts, String what, Poll.Check check) {
        try (timeouts) {
            await(what, () -> {
                timeouts.applyIfDue();
                Optional<String> problem = precondition.problem();
                return problem.isPresent() ? problem : check.problem();
            });
        }
    }

    /** Makes a check the first one of all later waits for gossip or for the detection of a failure. */
    void checkInAllWaits(Poll.Check check) {
        precondition = check;
    }

    /** Waits until the members agree, and serve and replicate as far as they can without an election. */
    public void settle(String what) {
        awaitGossip(what, new Goals(this)::settled);
    }

    @Override
    public void close() {
        connections.values().forEach(open -> open.forEach(KitConnection::close));
    }
}
