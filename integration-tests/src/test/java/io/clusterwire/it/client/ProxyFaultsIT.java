package io.clusterwire.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.examples.proxy.ClusterProxy;
import io.clusterwire.it.support.Connection;
import io.clusterwire.it.support.Live;
import io.clusterwire.it.support.LiveServers;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import io.clusterwire.testkit.ClusterExtension;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clients of both protocols send pipelines through the example proxy, and check each reply, while the cluster changes. */
@Live
@Tag("long")
class ProxyFaultsIT {
    @RegisterExtension
    static final ClusterExtension LIVE = LiveServers.extension(3, 1);

    private static final int CLIENTS = 4;

    /** Ten slots of the first shard, and one of each other shard. */
    private static final List<String> TAGS = IntStream.of(0, 1, 2, 3, 8_000, 4, 5, 6, 16_000, 7, 8, 9)
            .mapToObj(slot -> "{" + HashTag.forSlot(slot) + "}")
            .toList();

    private final TestCluster cluster = LIVE.cluster();

    @Test
    void shouldLoseNothingInAReshard() throws Exception {
        check(false, () -> cluster.moveSlots(SlotSet.parse("0-9"), cluster.primaryOf(8_000)));
    }

    @Test
    void shouldLoseNothingInAPlannedFailover() throws Exception {
        check(false, () -> cluster.primaryOf(0).failOver());
    }

    @Test
    void shouldReturnNoWrongValueInACrash() throws Exception {
        TestNode primary = cluster.primaryOf(0);
        check(true, () -> {
            primary.kill();
            cluster.awaitStable();
        });
    }

    private void check(boolean crashes, Runnable change) throws Exception {
        AtomicBoolean stop = new AtomicBoolean();
        try (ClusterProxy proxy = new ClusterProxy(0, List.of(LiveServers.address(cluster.node(1))))) {
            List<Client> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(id -> new Client(proxy, id, crashes, stop))
                    .toList();
            try {
                clients.forEach(client -> Thread.ofPlatform().daemon().start(client.task));
                awaitCleanRounds(clients);
                change.run();
                awaitCleanRounds(clients);
            } finally {
                stop.set(true);
            }
            for (Client client : clients) {
                client.task.get(1, TimeUnit.MINUTES);
            }
        }
    }

    private void awaitCleanRounds(List<Client> clients) {
        for (Client client : clients) {
            int wanted = client.cleanRounds.get() + 20;
            cluster.await("rounds without errors", () -> client.task.isDone() || client.cleanRounds.get() >= wanted);
        }
    }

    /** Each value names its client, its key and its round, so a reply to any other request is wrong. */
    private static final class Client implements Callable<Integer> {
        final FutureTask<Integer> task = new FutureTask<>(this);
        final AtomicInteger cleanRounds = new AtomicInteger();

        private final ClusterProxy proxy;
        private final int id;
        private final boolean crashes;
        private final AtomicBoolean stop;
        private final List<String> keys;
        /** The keys that may lack a write: after an error, or because servers lose confirmed writes in a crash. */
        private final Set<String> uncertain = new HashSet<>();

        Client(ClusterProxy proxy, int id, boolean crashes, AtomicBoolean stop) {
            this.proxy = proxy;
            this.id = id;
            this.crashes = crashes;
            this.stop = stop;
            keys = TAGS.stream().map(tag -> tag + id).toList();
            if (crashes) {
                keys.stream().filter(key -> SlotHash.slot(key) < 10).forEach(uncertain::add);
            }
        }

        @Override
        public Integer call() throws IOException {
            try (Connection connection = ProxyIT.connect(proxy)) {
                connection.hello(2 + id % 2);
                int round = 0;
                while (!stop.get()) {
                    send(connection, ++round);
                    if (receive(connection, round)) {
                        cleanRounds.incrementAndGet();
                    }
                }
                return round;
            }
        }

        private void send(Connection connection, int round) {
            for (String key : keys) {
                connection.send(out -> out.command("SET", key, key + " draft")
                        .command("SET", key, key + " " + round)
                        .command("GET", key)
                        .command("INCR", key + " count"));
            }
            List<String> all = new ArrayList<>(keys);
            all.addFirst("MGET");
            connection.send(out -> out.command(all.toArray(String[]::new)));
        }

        /** Returns whether the round had no error. */
        private boolean receive(Connection connection, int round) throws IOException {
            boolean isClean = true;
            for (String key : keys) {
                Consumer<RespValue> isOk = reply -> assertThat(reply.text()).isEqualTo("OK");
                isClean &= receive(connection, List.of(key), isOk);
                isClean &= receive(connection, List.of(key), isOk);
                isClean &= receive(connection, List.of(), reply -> checkValue(reply, key, round));
                isClean &= receive(connection, List.of(key), reply -> checkCount(reply, key, round));
            }
            isClean &= receive(connection, List.of(), reply -> {
                for (int i = 0; i < keys.size(); i++) {
                    checkValue(((RespAggregate) reply).child(i), keys.get(i), round);
                }
            });
            return isClean;
        }

        private boolean receive(Connection connection, List<String> written, Consumer<RespValue> check)
                throws IOException {
            RespValue reply = connection.receive();
            if (reply.isError()) {
                assertThat(crashes).as("%s", reply).isTrue();
                assertThat(reply.text()).startsWith("ERR ");
                uncertain.addAll(written);
            } else {
                check.accept(reply);
            }
            return !reply.isError();
        }

        private void checkValue(RespValue reply, String key, int round) {
            if (!uncertain.contains(key)) {
                assertThat(reply.text()).isEqualTo(key + " " + round);
            } else if (!reply.isNull() && !reply.text().equals(key + " draft")) {
                assertThat(reply.text()).startsWith(key + " ");
                assertThat(Integer.parseInt(reply.text().substring(key.length() + 1)))
                        .isBetween(1, round);
            }
        }

        private void checkCount(RespValue reply, String key, long round) {
            assertThat(reply.longValue()).isBetween(uncertain.contains(key) ? 1 : round, round);
        }
    }
}
