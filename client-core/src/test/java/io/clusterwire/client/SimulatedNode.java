package io.clusterwire.client;

import static io.clusterwire.client.SimulatedData.OK;
import static io.clusterwire.client.SimulatedData.slotOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A shard that refuses and redirects commands as servers do while slots move. Its two servers, such as A1 and A2,
 * always have the same data.
 */
final class SimulatedNode {
    static final List<String> REFUSALS = List.of(
            "-LOADING Valkey is loading the dataset in memory\r\n",
            "-CLUSTERDOWN The cluster is down\r\n",
            "-BUSY x\r\n",
            "-MASTERDOWN x\r\n",
            "-READONLY x\r\n");

    /** Where a slot is, in the view of one shard. */
    static final class Place {
        SimulatedNode owner;
        SimulatedNode migratingTo;
        SimulatedNode importingFrom;
    }

    final Map<String, String> data = new HashMap<>();
    /** Keys that only SCAN sees, and that no command changes. */
    final TreeSet<String> lasting = new TreeSet<>();

    final Place[] slots =
            Stream.generate(Place::new).limit(SimulatedCluster.SLOTS.length).toArray(Place[]::new);
    final Map<String, Set<SimulatedWire>> subscribers = new TreeMap<>();
    String primary;
    String replica;
    int epoch;
    boolean knowsScript;
    /** An error that the node returns to all commands for data; null while it is healthy. */
    String refusal;

    private final SimulatedCluster cluster;

    SimulatedNode(String name, SimulatedCluster cluster) {
        primary = name + 1;
        replica = name + 2;
        this.cluster = cluster;
    }

    /** Executes the next command of a connection, and appends what it replies. */
    void execute(SimulatedWire wire) {
        List<String> words = wire.commands.remove();
        boolean asking = wire.asking;
        wire.asking &= words.get(0).equals("MULTI")
                || (wire.queued != null && !words.get(0).equals("EXEC"));
        wire.replies.append(reply(wire, words, asking));
        if (words.get(0).matches("PING|ASKING")
                && wire.commands.stream().limit(2).anyMatch(next -> next.get(0).equals("BLPOP"))) {
            wire.repliesAtOnce = true;
            execute(wire);
        }
    }

    private String reply(SimulatedWire wire, List<String> words, boolean asking) {
        return switch (words.get(0)) {
            case "HELLO" -> {
                wire.resp2 = false;
                yield "%2\r\n+proto\r\n:3\r\n+id\r\n:" + wire.id + "\r\n";
            }
            case "CLUSTER" ->
                switch (words.get(1)) {
                    case "SLOTS" -> cluster.servers.get(wire.server).isRemoved ? "*0\r\n" : topology(wire);
                    case "MYID" -> "+" + cluster.servers.get(wire.server).id() + "\r\n";
                    default -> describe(wire);
                };
            case "AUTH" ->
                isSubscriber(wire) && wire.resp2
                        ? "-ERR Can't execute 'auth' in this context\r\n"
                        : words.get(words.size() - 1).equals("wrong") ? "-WRONGPASS x\r\n" : OK;
            case "SUBSCRIBE", "UNSUBSCRIBE" -> {
                wire.channels.remove(words.get(1));
                if (words.get(0).equals("SUBSCRIBE")) {
                    wire.channels.add(words.get(1));
                }
                wire.push(words.get(0).toLowerCase(Locale.ROOT), words.get(1));
                yield "";
            }
            case "ECHO" -> OK;
            case "INFO" -> cluster.hasAllRights ? "+run_id:1\r\n" : "-NOPERM info\r\n";
            case "COMMAND" -> "*1\r\n*6\r\n+json.append\r\n:3\r\n*1\r\n+write\r\n:1\r\n:1\r\n:1\r\n";
            case "PING" -> isSubscriber(wire) && wire.resp2 ? "*2\r\n+pong\r\n+\r\n" : "+PONG\r\n";
            case "CLIENT" ->
                words.get(1).equals("KILL")
                        ? cluster.kill(words.get(3))
                        : (words.get(1).equals("ID") ? ":" : "+addr=me:") + wire.id + "\r\n";
            case "READONLY", "READWRITE", "UNWATCH", "ASKING", "SCRIPT" -> {
                wire.readOnly |= words.get(0).equals("READONLY");
                wire.readOnly &= !words.get(0).equals("READWRITE");
                wire.watches &= !words.get(0).equals("UNWATCH");
                wire.asking = words.get(0).equals("ASKING");
                yield OK;
            }
            case "MULTI" -> {
                wire.queued = new ArrayList<>();
                wire.isTransactionRefused = false;
                yield OK;
            }
            case "EXEC" -> exec(wire, asking);
            case "SCAN" -> scan(Integer.parseInt(words.get(1)));
            case "SSUBSCRIBE", "SUNSUBSCRIBE" -> subscribe(wire, words);
            default -> data(wire, words, asking);
        };
    }

    private String topology(SimulatedWire wire) {
        SimulatedServer server = cluster.servers.get(wire.server);
        return server.isForeign ? "*1\r\n*3\r\n:0\r\n:16383\r\n" + server.entry() : cluster.topology(this);
    }

    /** The line of the server in CLUSTER NODES. */
    private String describe(SimulatedWire wire) {
        SlotSet own = cluster.fixedSlots(this);
        StringBuilder open = new StringBuilder();
        for (int i = 0; i < slots.length; i++) {
            own = slots[i].owner == this ? own.union(SlotSet.of(SimulatedCluster.SLOTS[i])) : own;
            open.append(
                    slots[i].migratingTo == null
                            ? ""
                            : " [" + SimulatedCluster.SLOTS[i] + "->-" + "b".repeat(40) + "]");
        }
        return SimulatedData.text("a".repeat(40) + " 192.0.2.1:1@2 myself,master - 0 0 " + epoch + " connected"
                + (wire.server.equals(primary) ? " " + own.toString(" ") + open : ""));
    }

    /** Each key has a fixed position, its last digit. */
    private String scan(int position) {
        List<String> page = lasting.stream()
                .filter(key -> key.endsWith(String.valueOf(position)))
                .map(SimulatedData::text)
                .toList();
        return "*2\r\n+" + (position + 1) % 2 + "\r\n" + SimulatedData.array(page);
    }

    private String data(SimulatedWire wire, List<String> words, boolean asking) {
        String name = words.get(0);
        SimulatedServer server = cluster.servers.get(wire.server);
        assertFalse(server.isForeign, () -> words + " has reached another cluster");
        if (server.isRemoved
                && wire.queued == null
                && !SimulatedData.keys(words).isEmpty()) {
            return "-CLUSTERDOWN Hash slot not served\r\n";
        }
        // A server cannot know that a script without flags writes, so a replica starts it.
        boolean mayWrite = name.matches("EVAL|EVALSHA|FCALL");
        boolean mayUseReplica = name.equals("KEYS")
                || (wire.readOnly && wire.queued == null && (mayWrite || name.matches("M?GET|FCALL_RO")));
        String error = refusal(SimulatedData.keys(words), asking, mayUseReplica || wire.server.equals(primary));
        if (wire.queued != null) {
            wire.isTransactionRefused |= error != null;
            wire.queued.add(words);
            return error == null ? "+QUEUED\r\n" : error;
        }
        if (error != null) {
            return error;
        }
        if (mayWrite && !wire.server.equals(primary)) {
            return "-READONLY You can't write against a read only replica. script: x\r\n";
        }
        wire.watches |= name.equals("WATCH");
        knowsScript |= name.equals("EVAL");
        if (name.equals("BLPOP") && !data.containsKey(words.get(1))) {
            wire.blocked = words;
            noteUnfenced(wire, words);
            return "";
        }
        return name.equals("EXISTS")
                ? ":1\r\n"
                : name.equals("EVALSHA") && !knowsScript ? "-NOSCRIPT No matching script.\r\n" : run(wire, words);
    }

    private String exec(SimulatedWire wire, boolean asking) {
        List<List<String>> commands = wire.queued;
        boolean watches = wire.watches;
        wire.queued = null;
        wire.watches = false;
        if (wire.isTransactionRefused) {
            return "-EXECABORT Transaction discarded because of previous errors.\r\n";
        }
        assertEquals(commands.toString().contains("watched"), watches, "WATCH before " + commands);
        String error = refusal(
                commands.stream()
                        .flatMap(words -> SimulatedData.keys(words).stream())
                        .toList(),
                asking,
                wire.server.equals(primary));
        return error != null
                ? error
                : SimulatedData.array(
                        commands.stream().map(words -> run(wire, words)).toList());
    }

    private String run(SimulatedWire wire, List<String> words) {
        noteUnfenced(wire, words);
        if (SimulatedData.keys(words).isEmpty()) {
            cluster.begun.add(String.join(" ", words));
        }
        return SimulatedData.run(data, words);
    }

    private void noteUnfenced(SimulatedWire wire, List<String> words) {
        if (wire.abandoned && !cluster.hasAllRights) {
            cluster.unfenced.add(SimulatedCluster.identity(words));
        }
    }

    /** Ends a command that blocks: with an element, without one, or because its slot has moved. */
    void unblock(SimulatedWire wire) {
        List<String> words = wire.blocked;
        wire.blocked = null;
        String error = redirection(words.get(1), true, wire.server.equals(primary));
        wire.replies.append(error == null ? run(wire, words) : error);
    }

    private String refusal(List<String> keys, boolean asking, boolean hasRole) {
        if (keys.isEmpty()) {
            return hasRole ? refusal : "-READONLY x\r\n";
        }
        String error = redirection(keys.get(0), asking, hasRole);
        if (error != null || refusal != null) {
            return error != null ? error : refusal;
        }
        Place place = slots[slotOf(keys.get(0))];
        long present = keys.stream().filter(data::containsKey).count();
        if (present == keys.size() || (place.owner == this && place.migratingTo == null)) {
            return null;
        }
        if (present > 0 || (place.owner != this && new HashSet<>(keys).size() > 1)) {
            return "-TRYAGAIN Multiple keys request during rehashing of slot\r\n";
        }
        return place.owner == this ? redirect("ASK", keys.get(0), place.migratingTo) : null;
    }

    private String redirection(String key, boolean asking, boolean hasRole) {
        Place place = slots[slotOf(key)];
        // An ASKING that has outlived two whole migrations would split a key on real servers, whatever the client does.
        boolean imports = asking && place.importingFrom != null && !place.importingFrom.data.containsKey(key);
        return hasRole && (place.owner == this || imports) ? null : redirect("MOVED", key, place.owner);
    }

    private static String redirect(String code, String key, SimulatedNode to) {
        return "-" + code + " " + SimulatedCluster.SLOTS[slotOf(key)] + " " + to.primary + ":1\r\n";
    }

    private boolean isSubscriber(SimulatedWire wire) {
        return !wire.channels.isEmpty() || subscribers.values().stream().anyMatch(wires -> wires.contains(wire));
    }

    private String subscribe(SimulatedWire wire, List<String> words) {
        String channel = words.get(1);
        String error = redirection(channel, false, true);
        if (error != null) {
            return error;
        }
        Set<SimulatedWire> wires = subscribers.computeIfAbsent(channel, name -> new HashSet<>());
        if (words.get(0).equals("SSUBSCRIBE")) {
            wires.add(wire);
        } else {
            wires.remove(wire);
        }
        wire.push(words.get(0).toLowerCase(Locale.ROOT), channel);
        return "";
    }

    /** Ends the subscriptions of a slot that the node does not own any more. */
    void endSubscriptions(int slot) {
        subscribers.forEach((channel, wires) -> {
            if (slotOf(channel) == slot) {
                wires.forEach(wire -> wire.push("sunsubscribe", channel));
                wires.clear();
            }
        });
    }
}
