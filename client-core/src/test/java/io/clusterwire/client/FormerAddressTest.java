package io.clusterwire.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A server that has restarted at a new IP lists its former IP for itself. The client chooses at random whom it asks for
 * the topology, so each test runs with many seeds.
 *
 * <p>That IP must hide no shard ({@code OwnEntries}). An address with several ids is asked itself, because only a proxy
 * lists them all for itself.
 */
@SuppressWarnings("AddressSelection") // The hosts are IPs or stay unresolved.
class FormerAddressTest {
    private static final String REFUSED = "-NOPERM no permission for CLUSTER MYID";

    /** The primaries, with equal ranges of slots. Each has another power of ten as its number of keys. */
    private final List<Primary> primaries = new ArrayList<>();

    private Scenario client;

    private static final class Primary {
        final String id;
        final long keys;
        /** Where it replies, and where the others list it. */
        String host;
        /** What it lists for itself. */
        String ownHost;

        Primary(int index, String host, String ownHost) {
            id = String.valueOf(index + 1).repeat(40);
            keys = (long) Math.pow(10, index);
            this.host = host;
            this.ownHost = ownHost;
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 12);
    }

    private Primary primary(String host, String ownHost) {
        Primary primary = new Primary(primaries.size(), host, ownHost);
        primaries.add(primary);
        return primary;
    }

    /** Starts a client with hosts that are separated by spaces. */
    private void connect(String hosts, int seed) {
        List<InetSocketAddress> seeds = Stream.of(hosts.split(" "))
                .map(host -> InetSocketAddress.createUnresolved(host, 1))
                .toList();
        client = new Scenario(ClientOptions.DEFAULT, seeds, seed);
        publish();
    }

    /** Lets each primary reply by the current addresses. Nothing listens at the former ones. */
    private void publish() {
        primaries.forEach(primary -> client.refusing.add(primary.ownHost));
        Map<String, Long> keys = new LinkedHashMap<>();
        for (Primary primary : primaries) {
            serve(primary.host, primary);
            keys.merge(primary.host, primary.keys, Long::sum);
        }
        keys.forEach((host, count) -> client.nodes.answerWith(host + ": DBSIZE", ":" + count));
    }

    private void serve(String host, Primary primary) {
        client.refusing.remove(host);
        client.nodes.see(host, viewOf(primary));
        client.nodes.answerWith(host + ": CLUSTER MYID", "+" + primary.id);
        client.nodes.answerWith(host + ": DBSIZE", ":" + primary.keys);
    }

    private String viewOf(Primary observer) {
        int count = primaries.size();
        StringBuilder view = new StringBuilder("*" + count);
        for (int i = 0; i < count; i++) {
            Primary primary = primaries.get(i);
            String host = primary == observer ? primary.ownHost : primary.host;
            view.append("|*3|:" + i * 16384 / count + "|:" + ((i + 1) * 16384 / count - 1));
            view.append("|*3|+" + host + "|:1|+" + primary.id);
        }
        return view.toString();
    }

    private void retire(String host) {
        client.refusing.add(host);
        client.disconnect(host);
    }

    /** Returns what DBSIZE gives within some milliseconds. It reads the topology first. */
    private List<String> count(long millis) {
        client.call("DBSIZE", CallOptions.DEFAULT).after(0);
        for (long end = client.now + millis; client.now < end; ) {
            client.after(10); // A timer can send a query whose reply is delayed.
        }
        List<String> results = client.takeDecisions().stream()
                .filter(decision -> decision.startsWith("DBSIZE"))
                .toList();
        client.after(1_100);
        return results;
    }

    private void assertSettledCounts(long keys) {
        List<String> hosts = primaries.stream().map(one -> one.host).distinct().toList();
        for (int i = 0; i < 8; i++) {
            assertThat(count(0)).containsExactly("DBSIZE = :" + keys);
            assertThat(hostsOfPrimaries()).containsExactlyInAnyOrderElementsOf(hosts);
        }
    }

    private List<String> hostsOfPrimaries() {
        return client.core.primaries().stream()
                .map(InetSocketAddress::getHostString)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countsAllShardsIfAnotherPrimaryHasTheFormerIpOfTheSeed(int seed) {
        primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.2");
        primary("10.0.0.3", "10.0.0.3");
        connect("10.0.0.9", seed);
        assertSettledCounts(111);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countsBothOfTwoShardsAtTheFirstCall(int seed) {
        primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.2");
        connect("10.0.0.9", seed);
        assertSettledCounts(11);
    }

    /** The replies of the two seeds are a tie, which the first one wins. */
    @ParameterizedTest
    @MethodSource("seeds")
    void countsBothOfTwoShardsAfterAVoteOfTheSeeds(int seed) {
        primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.2");
        connect("10.0.0.9 10.0.0.1", seed);
        assertThat(count(5_000)).containsExactly("DBSIZE = :11");
        assertSettledCounts(11);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countsAllShardsIfTheyHaveExchangedTheirIpsBehindAName(int seed) {
        Primary first = primary("10.0.0.2", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.2");
        connect("service", seed);
        serve("service", first);
        assertSettledCounts(11);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countsAllShardsIfOnlyTheSeedKnowsTheirNewIps(int seed) {
        Primary first = primary("10.0.0.1", "10.0.0.1");
        Primary second = primary("10.0.0.2", "10.0.0.2");
        connect("service", seed);
        serve("service", first);
        assertSettledCounts(11);

        first.host = "10.0.0.9";
        first.ownHost = "10.0.0.8";
        second.host = "10.0.0.8";
        List.of("10.0.0.1", "10.0.0.2", "service").forEach(this::retire);
        publish();
        serve("service", first);
        assertThat(count(5_000)).containsExactly("DBSIZE = :11");
        assertSettledCounts(11);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void settlesOnTheAddressesThatWorkIfEachPrimaryListsADeadOne(int seed) {
        for (int i = 1; i <= 3; i++) {
            primary("10.0.1." + i, "10.0.0." + i);
        }
        connect("10.0.1.1", seed);
        assertThat(count(1_000)).containsExactly("DBSIZE = :111");
        assertSettledCounts(111);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsTheAddressThatMovedHasNamed(int seed) {
        Primary moving = primary("10.0.0.1", "10.0.0.1");
        primary("10.0.0.2", "10.0.0.2");
        connect("10.0.0.2", seed);
        assertSettledCounts(11);

        moving.host = "10.0.0.9";
        publish();
        client.nodes.answerWith("10.0.0.1: GET b1", "-MOVED 3300 10.0.0.9:1");
        client.nodes.answerWith("10.0.0.9: GET b1", "+x");
        client.call("GET b1", CallOptions.DEFAULT);
        retire("10.0.0.1");
        assertSettledCounts(11);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void scansAPrimaryThatListsAFormerIpWithoutClusterNodes(int seed) {
        for (int i = 1; i <= 3; i++) {
            primary("10.0.1." + i, "10.0.0." + i);
        }
        connect("10.0.1.1", seed);
        client.nodes.answerWith("SCAN 0", "*2|+0|*1|+key");
        assertThat(count(1_000)).containsExactly("DBSIZE = :111");
        client.call("SCAN 0", CallOptions.DEFAULT);
        assertThat(client.takeDecisions()).singleElement().asString().endsWith("[key]]");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void listsAllPrimariesWhenItIsReady(int seed) {
        primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.2");
        connect("10.0.0.9", seed);
        client.delayReplies("10.0.0.1", 10);
        client.core.awaitReady("ready", 0);
        for (int millis = 0; millis < 1_000 && !client.run().takeDecisions().contains("ready = OK"); millis++) {
            client.after(1);
        }
        assertThat(client.now).isLessThan(1_000);
        assertThat(hostsOfPrimaries()).containsExactlyInAnyOrder("10.0.0.9", "10.0.0.1");
    }

    /** Redis 7.2 reports the topology while it loads its data, but not its id. */
    @ParameterizedTest
    @MethodSource("seeds")
    void asksForTheIdAgainAfterANodeHasLoadedItsData(int seed) {
        primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.2", "10.0.0.2");
        connect("10.0.0.2", seed);
        client.nodes.answerWith("10.0.0.9: CLUSTER MYID", "-LOADING Redis is loading the dataset in memory");
        assertSettledCounts(11);
        publish();
        retire("10.0.0.2");
        client.after(200_000);
        assertThat(hostsOfPrimaries()).contains("10.0.0.9");
        assertThat(client.core.counters().refreshes()).isGreaterThan(9);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void backsOffWhileNoNodeReportsItsId(int seed) {
        primary("10.0.1.1", "10.0.1.1");
        primary("10.0.1.2", "10.0.1.2");
        connect("10.0.1.1", seed);
        assertSettledCounts(11);
        primaries.forEach(primary -> primary.ownHost = primary.host.replace("10.0.1.", "10.0.0."));
        publish();
        for (Primary primary : primaries) {
            client.nodes.answerWith(primary.host + ": CLUSTER MYID", "-LOADING Redis is loading the dataset in memory");
            client.delayReplies(primary.host, 1);
            client.disconnect(primary.host);
        }
        client.nodes.showsQueries = true;
        client.call("DBSIZE", CallOptions.DEFAULT);
        for (int millis = 0; millis < 1_000; millis++) {
            client.after(1);
        }
        assertThat(client.takeDecisions())
                .filteredOn(decision -> decision.endsWith("CLUSTER SLOTS"))
                .hasSizeBetween(1, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void waitsForASlowNodeAtAnAddressThatIsListedTwice(int seed) {
        primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.2");
        primary("10.0.0.3", "10.0.0.3");
        connect("10.0.0.9", seed);
        List.of("10.0.0.1", "10.0.0.3").forEach(host -> client.delayReplies(host, 600));
        assertThat(count(10_000)).containsExactly("DBSIZE = :111");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countsNothingIfAnAddressThatIsListedTwiceGivesNoTopology(int seed) {
        primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.2");
        connect("10.0.0.9", seed);
        client.nodes.see("10.0.0.1", "-BUSY Redis is busy running a script.");
        assertThat(count(1_000)).containsExactly("DBSIZE failed: CONNECTION_LOST");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void waitsForEachPrimaryWithoutAnAddress(int seed) {
        Primary first = primary("10.0.0.1", "10.0.0.1");
        primary("10.0.0.2", "10.0.0.2");
        primary("10.0.0.3", "10.0.0.3");
        connect("10.0.0.1", seed);
        client.nodes.see(first.host, viewOf(first).replaceAll("10\\.0\\.0\\.[23]\\|:1", "|:0"));
        assertThat(count(2_000)).isEmpty();
        assertThat(hostsOfPrimaries()).containsExactly("10.0.0.1", "?" + "2".repeat(40), "?" + "3".repeat(40));
        publish();
        assertThat(client.after(10_000).takeDecisions()).contains("DBSIZE = :111");
    }

    // What an operator changes on purpose is followed.

    @ParameterizedTest
    @MethodSource("seeds")
    void soonFollowsPrimariesThatAnnounceNewIpsBeforeTheyWereAsked(int seed) {
        for (int i = 1; i <= 4; i++) {
            primary("10.0.0." + i, "10.0.0." + i);
        }
        connect("10.0.0.1", seed);
        client.run().after(1_100);
        for (Primary primary : primaries) {
            primary.host = primary.host.replace("10.0.0.", "10.0.1.");
            primary.ownHost = primary.host;
        }
        publish();
        primaries.forEach(primary -> serve(primary.host.replace("10.0.1.", "10.0.0."), primary));
        assertThat(count(6_000)).containsExactly("DBSIZE = :1111");
        assertThat(hostsOfPrimaries()).hasSize(4).allMatch(host -> host.startsWith("10.0.1."));
    }

    /** A single server lists no host, so the seed's name is its address until a second server joins. */
    @ParameterizedTest
    @MethodSource("seeds")
    void doesNotKeepTheNameOfAServiceForTheNodeBehindIt(int seed) {
        Primary first = primary("10.0.0.1", "");
        connect("service", seed);
        serve("service", first);
        client.run().after(1_100);
        first.ownHost = first.host;
        Primary second = primary("10.0.0.2", "10.0.0.2");
        publish();
        serve("service", second);
        client.disconnect("service");
        assertSettledCounts(11);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void followsALonePrimaryThatAnnouncesNewAddresses(int seed) {
        Primary lone = primary("10.0.0.1", "10.0.0.1");
        connect(seed % 2 == 0 ? "10.0.0.1" : "service", seed);
        serve("service", lone);
        client.run().after(1_100);
        for (String next : List.of("10.0.0.2", "10.0.0.3", "node.test", "10.0.0.4")) {
            String former = lone.host;
            lone.host = next;
            lone.ownHost = next;
            publish();
            serve(former, lone);
            client.disconnect(former);
            assertThat(count(0)).containsExactly("DBSIZE = :1");
            assertThat(hostsOfPrimaries()).containsExactly(next);
            retire(former);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void followsTheNameOrPortThatARestartedPrimaryAnnounces(int seed) {
        Primary moved = primary("10.0.0.9", "10.0.0.1");
        primary("10.0.0.2", "10.0.0.2");
        connect("10.0.0.2", seed);
        assertSettledCounts(11);

        retire("10.0.0.2");
        boolean byName = seed % 2 == 0;
        String listed = byName ? "+node.test|:1" : "+10.0.0.1|:2";
        client.nodes.see(moved.host, viewOf(moved).replace("+10.0.0.1|:1", listed));
        client.after(80_000);
        assertThat(client.core.primaries())
                .contains(
                        byName
                                ? InetSocketAddress.createUnresolved("node.test", 1)
                                : new InetSocketAddress("10.0.0.1", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void doesNotTakeALoadBalancerForTheNodeBehindIt(int seed) {
        Primary lone = primary("10.0.0.1", "10.0.0.1");
        connect("10.9.9.9", seed);
        serve("10.9.9.9", lone);
        assertSettledCounts(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countsAShardThatMovesToAnotherProxyIfTheIdIsRefused(int seed) {
        List<Primary> moving = List.of(primary("10.0.0.1", "10.0.0.1"), primary("10.0.0.1", "10.0.0.1"));
        primary("10.0.0.2", "10.0.0.2");
        connect("10.0.0.1", seed);
        List<String> proxies = List.of("10.0.0.1", "10.0.0.2");
        proxies.forEach(proxy -> client.nodes.answerWith(proxy + ": CLUSTER MYID", REFUSED));
        assertSettledCounts(111);

        for (Primary shard : moving) {
            shard.host = "10.0.0.2";
            shard.ownHost = shard.host;
            client.nodes.answerWith("10.0.0.1: DBSIZE", ":0");
            publish();
            for (String proxy : proxies) {
                client.nodes.see(proxy, viewOf(shard));
                client.nodes.answerWith(proxy + ": CLUSTER MYID", REFUSED);
            }
            assertSettledCounts(111);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void followsAPrimaryThatMovedHasNamedAndThatListsItselfByName(int seed) {
        Primary lone = primary("10.0.0.1", "10.0.0.1");
        connect("10.0.0.1", seed);
        assertSettledCounts(1);

        lone.host = "node.test";
        lone.ownHost = lone.host;
        publish();
        serve("10.0.0.2", lone);
        client.nodes.answerWith("10.0.0.1: GET b1", "-MOVED 3300 10.0.0.2:1");
        client.nodes.answerWith("10.0.0.2: GET b1", "+x");
        client.call("GET b1", CallOptions.DEFAULT);
        retire("10.0.0.1");
        assertSettledCounts(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void stopsAskingASeedThatListsSeveralIdsAtOneProxy(int seed) {
        Primary shard = primary("10.0.0.1", "10.0.0.1");
        primary("10.0.0.1", "10.0.0.1");
        connect("endpoint", seed);
        serve("endpoint", shard);
        client.nodes.answerWith("10.0.0.1: CLUSTER SLOTS", "-ERR unknown command");
        List.of("endpoint", "10.0.0.1").forEach(host -> client.delayReplies(host, 200));
        assertThat(count(3_000)).containsExactly("DBSIZE = :11");
        client.nodes.showsQueries = true;
        assertThat(client.after(30_000).takeDecisions()).isEmpty();
    }
}
