package io.clusterwire.it.operator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testing.Await;
import io.clusterwire.testing.PlainClient;
import io.clusterwire.testkit.TestNode;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.SocketFactory;

/** Writes and counts keys whose names contain their database. A key has its name as its value, possibly with padding. Not thread-safe. */
final class Census implements AutoCloseable {
    private static final Pattern KEY = Pattern.compile("<db[0-9]\\{[^}]+}[0-9]+>");
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final Map<List<Integer>, Socket> connections = new HashMap<>();
    private final SocketFactory sockets;

    Census(SocketFactory sockets) {
        this.sockets = sockets;
    }

    /** Returns a name that has not been used. */
    static String newKey(int database, int slot) {
        return "<db" + database + "{" + HashTag.forSlot(slot) + "}" + NUMBERS.incrementAndGet() + ">";
    }

    static int database(String key) {
        return key.charAt(3) - '0';
    }

    /** Returns all keys of a node. They are read from a snapshot without compression, because commands leave out the keys that Redis hides. */
    static Set<String> heldBy(TestNode node) throws IOException {
        Await.until(
                "a snapshot of " + node,
                Operator.LIMIT,
                () -> !node.call("SAVE").isError());
        String snapshot = Files.readString(LiveServers.folder(node).resolve("dump.rdb"), ISO_8859_1);
        return KEY.matcher(snapshot).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    /** Returns whether the cluster has acknowledged the write. */
    boolean write(TestNode entry, String key, int padding) {
        return call(entry, key, "SET " + key + " " + key + ".".repeat(padding)).equals("+OK");
    }

    /** Returns whether a write reaches a node that accepts it. The write changes nothing. */
    boolean canUse(TestNode entry, int slot) {
        String key = newKey(0, slot);
        return call(entry, key, "SET " + key + " unused XX").equals("$-1");
    }

    /** Sends commands, one on each line, together with SHUTDOWN, and waits until the connection ends. */
    void shutDownAfter(TestNode node, String commands) throws IOException {
        try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.setSoTimeout((int) Operator.LIMIT.toMillis());
            socket.getOutputStream().write((commands + "\nSHUTDOWN NOSAVE NOW\n").getBytes(ISO_8859_1));
            socket.getInputStream().readAllBytes();
        }
    }

    /** Returns the keys that a client cannot read from their database. */
    Set<String> unreadable(TestNode entry, Collection<String> keys) {
        return keys.stream()
                .filter(key -> !call(entry, key, "GET " + key).startsWith(key))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Follows redirections, as an application does. */
    private String call(TestNode entry, String key, String command) {
        String reply = at(entry.port(), database(key), command);
        for (int i = 0; i < 5 && reply.matches("-(MOVED|ASK) .*"); i++) {
            int port = Integer.parseInt(reply.substring(reply.lastIndexOf(':') + 1));
            if (reply.startsWith("-ASK")) {
                at(port, database(key), "ASKING");
            }
            reply = at(port, database(key), command);
        }
        return reply;
    }

    /** Sends a command to one database of one node. */
    String at(int port, int database, String command) {
        List<Integer> place = List.of(port, database);
        try {
            if (!connections.containsKey(place)) {
                Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port);
                socket.setTcpNoDelay(true);
                socket.setSoTimeout((int) Operator.LIMIT.toMillis());
                connections.put(place, socket);
                String selected = ask(socket, "SELECT " + database);
                if (!selected.equals("+OK")) {
                    throw new IOException(selected);
                }
            }
            return ask(connections.get(place), command);
        } catch (IOException e) {
            try (Socket broken = connections.remove(place)) {
                return "-" + e + " at " + broken;
            } catch (IOException unclosed) {
                return "-" + unclosed;
            }
        }
    }

    /** Returns a bulk string as it is, and another reply of one line with its type byte. */
    private static String ask(Socket socket, String command) throws IOException {
        socket.getOutputStream().write(PlainClient.request(command).getBytes(ISO_8859_1));
        InputStream in = socket.getInputStream();
        StringBuilder text = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            text.append((char) next);
        }
        String line = text.toString().strip();
        return line.matches("\\$[0-9]+")
                ? new String(in.readNBytes(Integer.parseInt(line.substring(1)) + 2), ISO_8859_1).strip()
                : line;
    }

    @Override
    public void close() throws IOException {
        for (Socket connection : connections.values()) {
            connection.close();
        }
    }
}
