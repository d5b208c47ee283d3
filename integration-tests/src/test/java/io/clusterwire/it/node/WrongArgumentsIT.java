package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.support.LocalCluster;
import io.clusterwire.it.support.NodeHost;
import io.clusterwire.slot.NodeId;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestCluster;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Sends damaged forms of every command of the Java node to it and to a server. Both refuse the same ones with the same error, and then nothing has changed. */
class WrongArgumentsIT {
    /** ID is the id of the node. Addresses, times and passwords are such that no damaged form connects, blocks or locks the test out. */
    private static final String COMMANDS = """
        get k; set k 1 nx get ex 9999; set k 1 ifeq 1; setnx k 1; setex k 9999 1; psetex k 999999 1; getset k 1; getdel k
        getex k ex 9999; append k 1; strlen k; incr k; decr k; incrby k 1; decrby k 1; incrbyfloat k 1; incrbyfloat k inf
        mget k k; mset k 1 k 2; msetnx k 1; del k; unlink k; exists k; touch k; type k; expire k 9999 nx; pexpire k 9999 gt
        expireat k 9 xx; pexpireat k 9 lt; ttl k; pttl k; expiretime k; pexpiretime k; persist k; keys *; randomkey; dbsize
        scan 0 match * count 9 type string; flushall sync; flushdb async; dump k; restore k 0 p replace absttl idletime 1
        restore-asking k 0 p freq 1; copy k {k}2 db 0 replace; getrange k 0 1; substr k 0 1; setrange k 0 1; rename k {k}2
        renamenx k {k}2; migrate 127.0.0.1 0 none 0 9 copy auth2 a b; migrate 127.0.0.1 0  0 9 auth a keys none; role; wait 0 1
        save; shutdown abort abort; shutdown save nosave abort; replconf listening-port 1 capa eof; ping a; echo a
        hello 2 auth default a setname a; auth default a; select 0; quit; reset; readonly; readwrite; asking; info server; time
        client id; client getname; client setname a; client setinfo lib-name a; client no-evict on; client no-touch on
        client info; client list type normal; client list id 1; client kill id 99999999 type normal user default skipme yes
        client kill maxage 99999 laddr a; config get port; config set masterauth a masterauth b; command count
        command info get; command docs get; command getkeys get k; function list withcode libraryname a; function restore p flush
        multi; exec; discard; watch k; unwatch; subscribe a; psubscribe a; ssubscribe a; unsubscribe a; punsubscribe a
        sunsubscribe a; publish a b; spublish a b; pubsub channels a; pubsub shardchannels a; pubsub numsub a; pubsub numpat
        pubsub shardnumsub a; cluster addslots 1 2; cluster addslotsrange 1 2; cluster delslots x x; cluster delslotsrange x x
        cluster bumpepoch; cluster count-failure-reports ID; cluster countkeysinslot 1; cluster failover force; cluster flushslots
        cluster forget ID; cluster getkeysinslot 1 1; cluster help; cluster info; cluster keyslot k; cluster links
        cluster meet ! 1 2; cluster myid; cluster myshardid; cluster nodes; cluster replicas ID; cluster slaves ID
        cluster replicate ID; cluster reset soft; cluster saveconfig; cluster set-config-epoch 1; cluster setslot 1 importing ID
        cluster setslot 1 stable timeout 1; cluster setslot 1 node ID; cluster shards; cluster slots
        script exists a b; script flush sync
        """;

    private static final List<String> DAMAGE = List.of("x", "", "-1", "1.5", "99999999999999999999");

    @Test
    void shouldRefuseWhatTheServerRefuses() throws Exception {
        try (TestCluster cluster = Members.servers(1, 0).start();
                LocalCluster local = LocalCluster.start(1, 0, Members.like(cluster))) {
            TestNode server = cluster.node(0);
            assumeTrue(
                    server.version().isValkey(9, 1) || server.version().isRedis(8, 8),
                    "needs a newer server: Valkey 9.1 or Redis 8.8");
            NodeHost node = local.nodes().get(0);
            List<String> differences = new ArrayList<>();
            for (String request : requests()) {
                String expected = outcome(server.address(), server.id(), request);
                String found = outcome(node.address(), node.id(), request);
                if (expected.startsWith("-ERR Unknown option or number of arguments for CONFIG SET")) {
                    // The node cannot know whether a server has the setting, so it appends its advice to use one.
                    found = found.replaceFirst(" \\(The Java node lacks .*servers\\(\\)\\.\\)", "");
                }
                if (!found.equals(expected)) {
                    differences.add(request + ": " + found + " (expected: " + expected + ")");
                }
            }
            assertThat(String.join("\n", differences)).isEmpty();
        }
    }

    private static Set<String> requests() {
        Set<String> requests = new LinkedHashSet<>(
                List.of("sync x", "psync x", "psync x y", "function dump x", "script load", "script load x y"));
        for (String command : COMMANDS.strip().split("; |\n", -1)) {
            List<String> words = List.of(command.split(" ", -1));
            requests.addAll(List.of(command, command + " x", command + " x y"));
            for (int i = 1; i < words.size(); i++) {
                requests.add(String.join(" ", words.subList(0, i)));
                for (String damage : DAMAGE) {
                    List<String> damaged = new ArrayList<>(words);
                    damaged.set(i, damage);
                    requests.add(String.join(" ", damaged));
                }
            }
        }
        requests.removeAll(Set.of("shutdown", "shutdown save")); // These are valid.
        return requests;
    }

    private static String outcome(InetSocketAddress address, NodeId id, String request) throws IOException {
        try (PlainClient client = new PlainClient(address)) {
            client.write("FLUSHALL\r\nSET k 7\r\n");
            assertThat(client.read() + client.read()).as("before %s", request).isEqualTo("+OK+OK");
            String reply = client.call(request.replace("ID", id.toString()));
            if (!reply.startsWith("-")) {
                return "accepted";
            }
            client.write("GET k\r\nTTL k\r\nDBSIZE\r\n");
            return reply + " " + List.of(client.read(), client.read(), client.read());
        }
    }
}
