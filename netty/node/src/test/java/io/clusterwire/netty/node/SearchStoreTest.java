package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.testing.PlainClient;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The store of {@link StoreSearchTest} must not lose a confirmed write by itself, whatever its delays are. */
class SearchStoreTest extends NodeFixture {
    private static final String FIRST = "1".repeat(40);
    private static final String SECOND = "2".repeat(40);

    private final SearchStore.Disk disk = new SearchStore.Disk();
    /** The delayed tasks of the first node's store. */
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    private final SearchStore stepped = new SearchStore(disk, 1) {
        @Override
        void schedule(Runnable task, int maxMillis) {
            tasks.add(task);
        }
    };

    private NettyNode first;
    private NettyNode second;

    @BeforeEach
    void startShard() throws Exception {
        disk.values = Map.of("k", StoredValue.ofString("old".getBytes(ISO_8859_1)));
        first = closing(builder(stepped).bind());
        second = closing(builder(new SearchStore(disk, 1)).bind());
        String text = line(FIRST, first, "master - 0 0 1 connected 0-16383")
                + line(SECOND, second, "slave " + FIRST + " 0 0 1 connected");
        first.start(NodesTextReader.NODES_CONF.parse(text.replace("master", "myself,master")));
        second.start(NodesTextReader.NODES_CONF.parse(text.replace("slave", "myself,slave")));
    }

    @AfterEach
    void killShard() {
        first.kill();
        second.kill();
    }

    @Test
    void aLoadFromAnEarlierRoleDoesNotOverwriteAWrite() throws Exception {
        Runnable earlierLoad = nextTask();
        takeOver(second, first);
        takeOver(first, second);
        run(nextTask()); // The present load.

        PlainClient client = connect(first);
        client.write("SET k new\r\n");
        run(nextTask()); // The write.
        run(earlierLoad);
        run(nextTask()); // The commit.
        assertThat(client.read()).isEqualTo("+OK");

        client.write("GET k\r\n");
        run(nextTask());
        assertThat(client.read()).isEqualTo("new");
    }

    @Test
    void aLateCommitOfAReplacedPrimaryDoesNotOverwriteAWrite() throws Exception {
        run(nextTask()); // The load.
        first.call(core -> stepped.whenDurable());
        Runnable lateCommit = nextTask();

        // The loop is occupied, so the first node hears of its successor only after the commit.
        first.eventLoop()
                .submit(() -> {
                    assertThat(ShardFixture.ask(second, "CLUSTER FAILOVER TAKEOVER"))
                            .isEqualTo("+OK");
                    PlainClient.await(
                            () -> ShardFixture.ask(second, "SET k new").equals("+OK"));
                    lateCommit.run();
                    return true;
                })
                .sync();

        assertThat(disk.values.get("k").asString()).asString(ISO_8859_1).isEqualTo("new");
    }

    private static String line(String id, NettyNode node, String rest) {
        return id + " " + ShardFixture.address(node) + "@" + node.busPort() + ",,shard-id=" + FIRST + " " + rest + "\n";
    }

    private static void takeOver(NettyNode replica, NettyNode primary) throws Exception {
        assertThat(ShardFixture.ask(replica, "CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");
        PlainClient.await(() -> replica.isServing()
                && primary.isServing()
                && primary.call(core -> core.state().primary() != null));
    }

    private Runnable nextTask() throws InterruptedException {
        Runnable task = tasks.poll(20, TimeUnit.SECONDS);
        assertThat(task).as("a task of the store").isNotNull();
        return task;
    }

    private void run(Runnable task) {
        first.eventLoop().submit(task).syncUninterruptibly();
    }
}
