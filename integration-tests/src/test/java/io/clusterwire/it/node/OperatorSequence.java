package io.clusterwire.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.node.ModelStore.Kind;
import io.clusterwire.it.node.SearchCluster.Node;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testing.PlainClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * The actions of one seed of {@link OperatorSearchIT}. A move can stay open, and a node can stay down, while other
 * actions follow. The operator does nothing by which servers would lose a key.
 */
final class OperatorSequence {
    private static final int ACTIONS = 7;
    private static final int KEYS = 3;
    /** The node timeout while the operator waits for an election, in milliseconds. */
    private static final int SHORT_TIMEOUT = 3000;
    /** A spare replica migrates to a primary that has had no replica for this long. */
    private static final int MIGRATION_DELAY_MILLIS = 5000;

    private interface Condition {
        boolean holds(Node node) throws IOException;
    }

    final List<String> history = new ArrayList<>();
    private final SearchCluster cluster;
    private final Random random;
    private final Map<String, String> confirmed = new TreeMap<>();
    private final Set<Node> votedOut = new HashSet<>();
    private final boolean startsWithOrphan;
    private int writes;
    private Node down;

    // The open move; the slot is -1 if there is none.
    private int slot = -1;
    private Node source;
    private Node target;
    private boolean hasMovedKeys;

    OperatorSequence(SearchCluster cluster, long seed) {
        this.cluster = cluster;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        startsWithOrphan = seed % 3 == 0;
    }

    /** Sequences that have lost keys, or left a slot without service. */
    enum Script {
        CANCELLED_IMPORT,
        CANCEL_BETWEEN_FAILOVERS,
        DRAINED_SERVERS,
        DRAINED_SERVERS_THAT_REFUSE_READS,
        DRAINED_SERVERS_THAT_REFUSE_QUESTIONS,
        DRAINED_STORE,
        FAILOVERS_BESIDE_ORPHANED_SERVER
    }

    /** @param script null for random actions */
    void run(Script script) throws Exception {
        for (int each = 0; each < SearchCluster.SLOTS; each++) {
            write(each, KEYS);
        }
        if (script != null) {
            play(script, cluster.nodes);
        } else if (startsWithOrphan) {
            orphanServer(cluster.nodes);
        }
        for (int i = 0; script == null && i < ACTIONS; i++) {
            int before = history.size();
            while (history.size() == before) {
                act();
            }
            cluster.settle();
            if (slot < 0 && down == null) {
                check();
            }
        }
        restart();
        if (slot >= 0) {
            finishMove();
        }
        cluster.settle();
        check();
    }

    private void play(Script script, List<Node> nodes) throws Exception {
        switch (script) {
            case CANCELLED_IMPORT -> {
                openMove(3, nodes.get(3));
                end(target);
                giveToAnother();
            }
            case CANCEL_BETWEEN_FAILOVERS -> {
                openMove(0, cluster.anchor());
                cancelBetweenFailovers(true);
            }
            case DRAINED_SERVERS -> {
                drain(nodes.get(4), nodes.get(0));
                crashAndElect(nodes.get(0));
            }
            case DRAINED_SERVERS_THAT_REFUSE_READS -> {
                for (Node server : nodes.subList(4, 6)) {
                    assertThat(server.ask("CONFIG SET replica-serve-stale-data no"))
                            .isEqualTo("+OK");
                }
                play(Script.DRAINED_SERVERS, nodes);
            }
            case DRAINED_SERVERS_THAT_REFUSE_QUESTIONS -> {
                assertThat(nodes.get(4).ask("ACL SETUSER default -command -cluster|myid"))
                        .isEqualTo("+OK");
                assertThat(nodes.get(5).ask("CONFIG SET requirepass other replica-announce-port 1"))
                        .isEqualTo("+OK");
                play(Script.DRAINED_SERVERS, nodes);
            }
            case DRAINED_STORE -> drain(nodes.get(0), nodes.get(4));
            case FAILOVERS_BESIDE_ORPHANED_SERVER -> {
                orphanServer(nodes);
                failOver(nodes.get(0), nodes.get(1));
                failOver(nodes.get(1), nodes.get(0));
            }
        }
    }

    /** A store gets a spare replica, and a server loses its only replica. */
    private void orphanServer(List<Node> nodes) throws Exception {
        Node lost = nodes.get(5);
        history.add(nodes.get(3) + " replicates " + nodes.get(0) + ", and " + lost + " is lost");
        assertThat(nodes.get(3).ask("CLUSTER REPLICATE " + nodes.get(0).id)).isEqualTo("+OK");
        lost.lose();
        setNodeTimeout(SHORT_TIMEOUT);
        for (Node node : cluster.up()) {
            cluster.await(
                    "failure", () -> node.view().node(lost.id).orElseThrow().hasFlag(ClusterNode.FAIL));
        }
        cluster.settle();
        setNodeTimeout(SearchCluster.NODE_TIMEOUT);
        Thread.sleep(MIGRATION_DELAY_MILLIS);
    }

    /** Does nothing if the action that it draws is not possible now. */
    private void act() throws Exception {
        if (slot < 0) {
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> startMove(random.nextInt(SearchCluster.SLOTS), any(node -> node.primary() == null));
                case 3, 4 -> drain();
                case 5 -> restart();
                case 6 -> attach();
                default -> disturb(any(node -> true));
            }
        } else if (source.isDown || (target.isDown && hasMovedKeys)) {
            restart();
        } else if (target.isDown) {
            giveToAnother();
        } else {
            switch (random.nextInt(8)) {
                case 0 -> finishMove();
                case 1 -> cancelMove();
                case 2 -> breakCommit();
                case 3 -> pauseDuringMigrate();
                case 4 -> cancelBetweenFailovers(random.nextBoolean());
                case 5 -> end(target);
                default -> disturb(random.nextBoolean() ? source : target);
            }
        }
    }

    private void disturb(Node node) throws Exception {
        switch (random.nextInt(4)) {
            case 0 -> failOver(node);
            case 1 -> crashAndElect(node);
            case 2 -> closeWithLaggingReplica(node);
            default -> end(node);
        }
    }

    private Node any(Condition condition) throws IOException {
        List<Node> nodes = new ArrayList<>(cluster.up());
        Collections.shuffle(nodes, random);
        for (Node node : nodes) {
            if (condition.holds(node)) {
                return node;
            }
        }
        return null;
    }

    private Node replicaOf(Node primary) throws IOException {
        return down != null ? null : any(node -> node.kind == primary.kind && node.primary() == primary);
    }

    private void startMove(int next, Node to) throws Exception {
        Node from = cluster.owner(next);
        if (from != to && !from.isDown) {
            openMove(next, to);
            if (random.nextInt(3) == 0) {
                history.add("move a key");
                migrate(source, target, key(slot, 0), 60_000, " REPLACE");
                write(slot, 2);
            }
        }
    }

    private void openMove(int next, Node to) throws IOException {
        slot = next;
        source = cluster.owner(next);
        target = to;
        hasMovedKeys = false;
        history.add("open " + slot + " from " + source + " to " + target);
        open();
    }

    private void open() throws IOException {
        assertThat(setSlot(target, "IMPORTING " + source.id)).isEqualTo("+OK");
        assertThat(setSlot(source, "MIGRATING " + target.id)).isEqualTo("+OK");
    }

    private String setSlot(Node node, String action) throws IOException {
        return node.ask("CLUSTER SETSLOT " + slot + " " + action);
    }

    private String migrate(Node from, Node to, String key, int timeout, String option) throws IOException {
        hasMovedKeys = true;
        return from.ask("MIGRATE 127.0.0.1 " + to.address.getPort() + " " + key + " 0 " + timeout + option);
    }

    private List<String> keysAt(Node node) throws IOException {
        String list = node.ask("CLUSTER GETKEYSINSLOT " + slot + " 100");
        return list.equals("[]")
                ? List.of()
                : List.of(list.substring(1, list.length() - 1).split(", ", -1));
    }

    private void finishMove() throws Exception {
        history.add("finish");
        open();
        for (String key : keysAt(source)) {
            assertThat(migrate(source, target, key, 60_000, " REPLACE")).isEqualTo("+OK");
        }
        // Servers can end in a circle if the source gives up its last slot first.
        boolean isSourceFirst = random.nextBoolean() && source.self().slotCount() > 1;
        for (Node node : isSourceFirst ? List.of(source, target) : List.of(target, source)) {
            setSlot(node, "NODE " + target.id);
        }
        slot = -1;
    }

    /** As the manual describes it. */
    private void cancelMove() throws Exception {
        history.add("cancel");
        assertThat(setSlot(source, "STABLE")).isEqualTo("+OK");
        if (!target.isDown) {
            for (String key : keysAt(target)) {
                if (migrate(target, source, key, 60_000, "").contains("BUSYKEY")) {
                    target.ask("ASKING");
                    target.ask("DEL " + key);
                }
            }
            assertThat(setSlot(target, "STABLE")).isEqualTo("+OK");
        }
        slot = -1;
    }

    /** The target is down, and returns with its IMPORTING state before or after the slot gets another owner. */
    private void giveToAnother() throws Exception {
        int cancelled = slot;
        cancelMove();
        if (random.nextInt(3) == 0) {
            restart();
        }
        startMove(cancelled, any(node -> node != source && node != target && node.primary() == null));
        finishMove();
        cluster.settle();
        restart();
    }

    private void cancelBetweenFailovers(boolean isSource) throws Exception {
        if (failOver(isSource ? source : target)) {
            cancelMove();
            cluster.settle();
            failOver(isSource ? source : target);
        }
    }

    /** Between stores and servers, in either direction. */
    private void drain() throws Exception {
        Node from = cluster.owner(random.nextInt(SearchCluster.SLOTS));
        Node to = any(node -> node.kind != from.kind && node.primary() == null && replicaOf(node) != null);
        to = to != null ? to : any(node -> node.kind != from.kind && node.primary() == null);
        if (down == null && to != null && from != cluster.anchor()) {
            drain(from, to);
            if (random.nextBoolean()) {
                crashAndElect(to);
            }
        }
    }

    private void drain(Node from, Node to) throws Exception {
        history.add("drain " + from);
        for (int each = 0; each < SearchCluster.SLOTS; each++) {
            if (cluster.owner(each) == from) {
                startMove(each, to);
                finishMove();
                cluster.settle();
            }
        }
    }

    private void attach() throws Exception {
        Node spare = any(node -> node.primary() == null
                && node.self().slotCount() == 0
                && node.view().replicasOf(node.id).isEmpty());
        Node primary = cluster.owner(random.nextInt(SearchCluster.SLOTS));
        if (spare != null && down == null && spare.kind == primary.kind && primary != cluster.anchor()) {
            history.add(spare + " replicates " + primary);
            assertThat(spare.ask("CLUSTER REPLICATE " + primary.id)).isEqualTo("+OK");
        }
    }

    private void breakCommit() throws Exception {
        List<String> keys = keysAt(source);
        if (source.kind != Kind.STORE || keys.isEmpty() || down != null) {
            return;
        }
        boolean hangs = random.nextBoolean();
        history.add("the commit of a deletion " + (hangs ? "hangs" : "fails"));
        open();
        source.store.breakDisk(hangs);
        assertThat(migrate(source, target, keys.get(0), 500, " REPLACE")).startsWith("-");
        write(slot, KEYS);
        if (random.nextBoolean()) {
            history.add("crash " + source);
            down = source;
            source.end(false);
            restart();
        } else {
            source.store.repairDisk();
            cluster.await(
                    "redirection", () -> !source.ask("GET " + key(slot, KEYS)).startsWith("-TRYAGAIN"));
        }
    }

    private void pauseDuringMigrate() throws Exception {
        List<String> keys = keysAt(source);
        if (source.kind != Kind.STORE || keys.isEmpty()) {
            return;
        }
        history.add("pause and unpause during MIGRATE");
        open();
        hasMovedKeys = true;
        target.ask("CLIENT PAUSE 600000 WRITE");
        try (PlainClient mover = new PlainClient(source.address);
                PlainClient pauser = new PlainClient(source.address)) {
            mover.write("PING\r\nMIGRATE 127.0.0.1 " + target.address.getPort() + " " + keys.get(0)
                    + " 0 60000 REPLACE\r\n");
            mover.read();
            pauser.write("PING\r\nCLIENT PAUSE 600000 WRITE\r\n");
            pauser.read();
            source.ask("CLIENT UNPAUSE");
            target.ask("CLIENT UNPAUSE");
            assertThat(mover.read() + pauser.read()).isEqualTo("+OK+OK");
        }
        assertThat(source.node.isPaused()).as("a pause is left").isFalse();
    }

    private boolean failOver(Node primary) throws Exception {
        Node replica = replicaOf(primary);
        if (replica == null || primary.self().slotCount() == 0 || primary == cluster.anchor()) {
            return false;
        }
        failOver(primary, replica);
        return true;
    }

    private void failOver(Node primary, Node replica) throws Exception {
        history.add("fail over from " + primary + " to " + replica);
        // Redis votes for the replicas of one primary only once in two node timeouts.
        boolean isBarred = votedOut.contains(primary) && cluster.anchor().kind == Kind.REDIS;
        List<Node> spares = spareStores();
        setNodeTimeout(isBarred ? SHORT_TIMEOUT : SearchCluster.NODE_TIMEOUT);
        int[] polls = {0};
        cluster.await("failover", () -> {
            if (polls[0]++ % 50 == 0) {
                replica.ask("CLUSTER FAILOVER"); // Again, because a voter refuses in its first seconds.
                if (replica.kind == Kind.STORE
                        && primary.view().replicasOf(primary.id).size() > 1) {
                    replica.ask("CLIENT PAUSE 500"); // The others learn late that their new primary is a store.
                }
            }
            return replica.primary() == null;
        });
        elected(primary, replica);
        assertThat(spareStores()).as("the stores outside of shards").isSubsetOf(spares);
    }

    private List<Node> spareStores() throws IOException {
        List<Node> spares = new ArrayList<>();
        for (Node node : cluster.up()) {
            if (node.kind == Kind.STORE && node.primary() == null && node.self().slotCount() == 0) {
                spares.add(node);
            }
        }
        return spares;
    }

    private void elected(Node primary, Node successor) throws Exception {
        votedOut.add(primary);
        announce(primary);
        cluster.settle(); // With a short timeout, a running node may count as failed. That lasts two node timeouts.
        setNodeTimeout(SearchCluster.NODE_TIMEOUT);
        replaced(primary, successor);
    }

    private void crashAndElect(Node primary) throws Exception {
        long voters = cluster.anchor().view().nodes().stream()
                .filter(node -> node.slotCount() > 0)
                .count();
        if (primary.kind != Kind.STORE
                || replicaOf(primary) == null
                || primary.self().slotCount() == 0
                || voters < 3) {
            return;
        }
        history.add("crash " + primary + " and wait for an election");
        int owned = primary.self().slots().nextSet(0);
        cluster.settle();
        down = primary;
        primary.end(false);
        setNodeTimeout(SHORT_TIMEOUT);
        cluster.await("election", () -> cluster.owner(owned) != primary && cluster.owner(owned) != null);
        Node successor = cluster.owner(owned);
        assertThat(successor.kind).as("the kind of the successor").isEqualTo(Kind.STORE);
        elected(primary, successor);
    }

    private void setNodeTimeout(int millis) throws IOException {
        for (Node node : cluster.up()) {
            assertThat(node.ask("CONFIG SET cluster-node-timeout " + millis)).isEqualTo("+OK");
        }
    }

    private void closeWithLaggingReplica(Node primary) throws Exception {
        Node replica = replicaOf(primary);
        if (primary.kind == Kind.STORE && replica != null && primary.self().slotCount() > 0) {
            history.add("close " + primary + " while " + replica + " lags");
            replica.store.lagsUntil = System.currentTimeMillis() + 300;
            write(primary.self().slots().nextSet(0), KEYS);
            down = primary;
            primary.end(true);
            assertThat(replica.ask("CLUSTER FAILOVER TAKEOVER")).isEqualTo("+OK");
            replaced(primary, replica);
        }
    }

    /** A successor may not know of the move. A server would drop the imported keys at a restart. */
    private void replaced(Node primary, Node successor) throws Exception {
        announce(primary);
        source = source == primary ? successor : source;
        target = target == primary ? successor : target;
        cluster.settle();
        if (slot >= 0 && hasMovedKeys) {
            if (target == successor && target.kind == Kind.STORE) {
                target.ask("CLUSTER KEPTKEYS ACCEPT " + slot);
            }
            open();
        }
    }

    /** Redis learns of the successor of its source only when it does not import. */
    private void announce(Node replaced) throws IOException {
        if (slot >= 0 && source == replaced && target.store == null && target.kind == Kind.REDIS) {
            setSlot(target, "STABLE");
        }
    }

    private void end(Node node) throws IOException {
        if (node.kind == Kind.STORE && down == null) {
            boolean isOrderly = random.nextBoolean();
            history.add((isOrderly ? "close " : "crash ") + node);
            down = node;
            node.end(isOrderly);
        }
    }

    private void restart() throws Exception {
        if (down != null) {
            history.add("restart " + down);
            down.start();
            down = null;
            cluster.settle();
        }
    }

    private static String key(int slot, int number) {
        return "{" + HashTag.forSlot(slot) + "}" + number;
    }

    private void write(int slot, int keys) throws IOException {
        for (int i = 0; i < keys; i++) {
            String value = "value" + writes++;
            if (route("SET " + key(slot, i) + " " + value).equals("+OK")) {
                confirmed.put(key(slot, i), value);
            }
        }
    }

    /** Returns the last redirection if they go in a circle. */
    private String route(String command) throws IOException {
        String reply = cluster.anchor().ask(command);
        for (int hops = 0; hops < 5 && reply.matches("-(MOVED|ASK) .*"); hops++) {
            Node next = cluster.withPort(Integer.parseInt(reply.substring(reply.lastIndexOf(':') + 1)));
            if (next.isDown) {
                break;
            }
            if (reply.startsWith("-ASK")) {
                next.ask("ASKING");
            }
            reply = next.ask(command);
        }
        return reply;
    }

    /** A pause that is left lets the write time out. */
    private void check() throws Exception {
        for (Map.Entry<String, String> entry : confirmed.entrySet()) {
            assertThat(route("GET " + entry.getKey())).as(entry.getKey()).isEqualTo(entry.getValue());
        }
        for (int each = 0; each < SearchCluster.SLOTS; each++) {
            assertThat(route("SET " + key(each, KEYS + 1) + " new"))
                    .as("a new key in slot %d", each)
                    .isEqualTo("+OK");
            route("DEL " + key(each, KEYS + 1));
        }
        cluster.settle();
    }
}
