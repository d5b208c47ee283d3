package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Moves a slot back and forth between two shards of {@link SearchStore}s, under reads and writes, with crashes and
 * failovers between and during the steps. No read may miss a confirmed write, a blocked client gets one error, and
 * after each move a census finds each key exactly once.
 *
 * <p>The seed decides the faults and the delays; the threads add timing of their own. {@code -Dsearch.seeds=N} runs N
 * seeds.
 */
class StoreSearchTest extends NodeFixture {
    private static final int SLOT = 3300;
    private static final int KEYS = 12;
    private static final int MOVES = 4;

    private final SearchStore.Disk[] disks = {new SearchStore.Disk(), new SearchStore.Disk()};
    /** The nodes 0 and 1 are one shard, and 2 and 3 the other. */
    private final NettyNode[] nodes = new NettyNode[4];

    private final SearchStore[] stores = new SearchStore[4];
    private final int[] primaries = {0, 2};
    private final AtomicLongArray confirmed = new AtomicLongArray(KEYS);
    private final List<String> history = new ArrayList<>();
    private Random random;
    private volatile boolean isOver;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("search.seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noKeyIsLostOrStaleUnderMovesCrashesAndFailovers(long seed) throws Exception {
        random = new Random(seed);
        startCluster();
        List<InetSocketAddress> addresses =
                IntStream.range(0, 4).mapToObj(i -> nodes[i].address()).toList();
        for (int key = 0; key < KEYS; key++) {
            assertThat(route(addresses, "SET {b}" + key + " 0")).isEqualTo("+OK");
        }
        // Only half of the keys are written again. A lost key among the others stays lost.
        List<CompletableFuture<Void>> clients = List.of(client(addresses, 0), client(addresses, 1));
        try {
            for (int move = 0; move < MOVES && clients.stream().noneMatch(CompletableFuture::isDone); move++) {
                move(move % 2, 1 - move % 2);
                census(1 - move % 2);
            }
            isOver = true;
            clients.forEach(CompletableFuture::join);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + history, e);
        } finally {
            isOver = true;
        }
    }

    private void startCluster() throws Exception {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 4; i++) {
            bind(i, builder(newStore(i)));
            String role = i % 2 == 1 ? "slave " + id(i - 1) : "master -";
            text.append("%s 127.0.0.1:%d@%d,,shard-id=%s %s 0 0 %d connected%s\n"
                    .formatted(
                            id(i),
                            nodes[i].address().getPort(),
                            nodes[i].busPort(),
                            id(i / 2),
                            role,
                            i / 2 + 1,
                            List.of(" 0-8191", "", " 8192-16383", "").get(i)));
        }
        for (int i = 0; i < 4; i++) {
            nodes[i].start(NodesTextReader.NODES_CONF.parse(
                    text.toString().replaceFirst("(?m)^(" + id(i) + " \\S+ )", "$1myself,")));
        }
        awaitAgreement();
    }

    private SearchStore newStore(int node) {
        stores[node] = new SearchStore(disks[node / 2], random.nextLong());
        return stores[node];
    }

    private void bind(int node, NodeBuilder builder) throws IOException {
        nodes[node] = closing(builder.bind());
    }

    private static String id(int node) {
        return String.valueOf(node + 1).repeat(40);
    }

    /** The steps of the servers' tool. After an error it begins again, as an operator would. */
    private void move(int from, int to) throws Exception {
        try (PlainClient blocked = new PlainClient(nodes[primaries[from]].address())) {
            blocked.write("BLPOP {b}none 0\r\nECHO next\r\n");
            PlainClient.await(() -> tryMove(from, to));
            awaitAgreement();
            assertThat(blocked.read() + " " + blocked.read())
                    .matches("-(MOVED|ASK|LOADING|CLUSTERDOWN) .* next|.*[(]closed[)]");
        }
    }

    private boolean tryMove(int from, int to) throws Exception {
        String setSlot = "CLUSTER SETSLOT " + SLOT;
        if (!step(to, setSlot + " IMPORTING " + id(primaries[from])).equals("+OK")
                || !step(from, setSlot + " MIGRATING " + id(primaries[to])).equals("+OK")) {
            return false;
        }
        for (String keys = list(from); !keys.equals("[]"); keys = list(from)) {
            if (!keys.startsWith("[")) {
                return false;
            }
            int port = nodes[primaries[to]].address().getPort();
            step(from, "MIGRATE 127.0.0.1 " + port + "  0 60000 REPLACE KEYS " + keys.replaceAll("[\\[\\],]", ""));
        }
        PlainClient.await(
                () -> ask(primaries[to], setSlot + " NODE " + id(primaries[to])).equals("+OK"));
        ask(primaries[from], setSlot + " NODE " + id(primaries[to]));
        return true;
    }

    private String list(int shard) throws IOException {
        return ask(primaries[shard], "CLUSTER GETKEYSINSLOT " + SLOT + " 4");
    }

    /** Sends a command of the operator. A fault may come while it runs, or right after it. */
    private String step(int shard, String command) throws Exception {
        history.add(command.replaceAll("([0-9])\\1{39}", "$1"));
        int fault = random.nextInt(8);
        try (PlainClient operator = new PlainClient(nodes[primaries[shard]].address())) {
            operator.write(PlainClient.request(command));
            if (fault == 0) {
                Thread.sleep(random.nextInt(30));
                fault();
            }
            String reply = operator.read();
            if (fault == 1 || (fault < 4 && command.startsWith("MIGRATE"))) {
                fault();
            }
            return reply;
        }
    }

    private void fault() throws Exception {
        int shard = random.nextInt(2);
        int primary = primaries[shard];
        int kind = random.nextInt(6);
        if (kind == 0) {
            history.add("FAILOVER of " + primary);
            primaries[shard] ^= 1;
            failOver(primary ^ 1);
        } else if (kind == 1) {
            history.add("CRASH of " + primary + " with a takeover");
            ClusterView saved = crash(primary);
            primaries[shard] ^= 1;
            assertThat(ask(primary ^ 1, "CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");
            nodes[primary].restore(saved);
        } else {
            history.add("CRASH of " + primary);
            ClusterView saved = crash(primary);
            nodes[primary].start(saved); // Without the two seconds of a restart: no replica has taken over.
            return;
        }
        awaitAgreement();
    }

    /** A request for votes is lost if a voter has just restarted. */
    private void failOver(int replica) throws Exception {
        AtomicInteger polls = new AtomicInteger();
        PlainClient.await(() -> {
            if (polls.getAndIncrement() % 100 == 0) {
                ask(replica, "CLUSTER FAILOVER");
            }
            return nodes[replica].call(core -> core.state().primary() == null);
        });
    }

    private ClusterView crash(int node) throws IOException {
        NettyNode old = nodes[node];
        old.kill();
        ClusterView saved = stores[node].lastView;
        bind(node, builder(newStore(node)).port(old.address().getPort()));
        return saved;
    }

    private void awaitAgreement() throws Exception {
        PlainClient.await(() -> IntStream.range(0, 4).allMatch(i -> {
            ClusterView view = nodes[i].view();
            return nodes[i].isServing()
                    && IntStream.range(0, 4).allMatch(other -> {
                        ClusterNode seen = view.node(NodeId.parse(id(other))).orElseThrow();
                        ClusterNode own = nodes[other].view().myself().orElseThrow();
                        return (seen.primaryId() == null) == (primaries[other / 2] == other)
                                && seen.slots().equals(own.slots())
                                && (seen.primaryId() != null || seen.configEpoch() == own.configEpoch());
                    });
        }));
    }

    private String ask(int node, String command) throws IOException {
        return PlainClient.ask(nodes[node].address(), command);
    }

    private void census(int owner) throws Exception {
        PlainClient.await(() -> !stores[primaries[0]].isLoading && !stores[primaries[1]].isLoading);
        assertThat(ask(primaries[1 - owner], "DBSIZE")).as("keys at the source").isEqualTo(":0");
        assertThat(ask(primaries[owner], "DBSIZE")).as("keys at the target").isEqualTo(":" + KEYS);
    }

    /** Reads every second key, and counts up half of those. */
    private CompletableFuture<Void> client(List<InetSocketAddress> addresses, int first) {
        Runnable work = () -> {
            for (int key = first; !isOver; key = (key + 2) % KEYS) {
                long known = confirmed.get(key);
                String value = route(addresses, "GET {b}" + key);
                assertThat(value).as("{b}%d", key).isIn("" + known, "" + (known + 1), null);
                if (key < KEYS / 2 && "+OK".equals(route(addresses, "SET {b}" + key + " " + (known + 1)))) {
                    confirmed.set(key, known + 1);
                }
            }
        };
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }

    /** Follows redirections and retries after errors. Returns null if the search ends first. */
    private String route(List<InetSocketAddress> addresses, String command) {
        InetSocketAddress address = addresses.get(0);
        String reply = "";
        for (int attempt = 0; !isOver; attempt++) {
            try (PlainClient client = new PlainClient(address)) {
                if (reply.startsWith("-ASK")) {
                    client.call("ASKING");
                }
                reply = client.call(command);
            } catch (IOException e) {
                reply = PlainClient.CLOSED;
            }
            if (reply.matches("-(MOVED|ASK) .*")) {
                int port = Integer.parseInt(reply.substring(reply.lastIndexOf(':') + 1));
                address = new InetSocketAddress(address.getAddress(), port);
            } else if (reply.startsWith("-") || reply.equals(PlainClient.CLOSED)) {
                address = addresses.get(attempt % 4);
                LockSupport.parkNanos(5_000_000);
            } else {
                return reply;
            }
        }
        return null;
    }
}
