package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.node.NodeOptions;
import io.clusterwire.resp.RespWriter;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The settings of a running node, with those that tools and clients read by CONFIG GET. Only the passwords can be changed. */
final class Settings {
    private static final String PASSWORD = "requirepass";
    private static final String PRIMARY_PASSWORD = "masterauth";

    final NodeOptions options;
    final int port;
    final int maxClients;
    final long clientMemory;
    private final Map<String, String> fixed = new HashMap<>();
    private byte[] password = {};
    private byte[] primaryPassword = {};

    Settings(NodeBuilder builder, NodeOptions options, int port) {
        this.options = options;
        this.port = port;
        maxClients = builder.maxClients;
        clientMemory = builder.clientMemory;
        boolean hasTls = builder.clientTls != null || builder.busTls != null;
        fixed.put("appendonly", "no");
        fixed.put("cluster-databases", "1"); // valkey-cli reads it before it moves keys.
        fixed.put("cluster-enabled", "yes");
        fixed.put("cluster-node-timeout", "" + options.nodeTimeout());
        fixed.put("databases", options.version().isRedis(7, 4) ? "1" : "16");
        fixed.put("maxclients", "" + maxClients);
        fixed.put("maxmemory", "0");
        fixed.put("maxmemory-clients", "" + clientMemory);
        fixed.put("maxmemory-policy", "noeviction");
        fixed.put("notify-keyspace-events", "");
        fixed.put("port", "" + (hasTls ? builder.plainPort : port));
        fixed.put("save", "");
        fixed.put("tls-cluster", options.isTls() ? "yes" : "no");
        fixed.put("tls-port", "" + (hasTls ? port : 0));
        password(builder.password);
    }

    boolean hasPassword() {
        return password.length > 0;
    }

    boolean accepts(byte[] attempt) {
        return !hasPassword() || MessageDigest.isEqual(attempt, password);
    }

    String primaryPassword() {
        return new String(primaryPassword, UTF_8);
    }

    void password(String text) {
        password = text.getBytes(UTF_8);
        primaryPassword = password;
    }

    /** CONFIG GET pattern… */
    void get(Request request) {
        List<Glob> patterns = IntStream.range(2, request.size())
                .mapToObj(i -> new Glob(request.word(i).getBytes(UTF_8)))
                .toList();
        Map<String, byte[]> found = new TreeMap<>(Map.of(PASSWORD, password, PRIMARY_PASSWORD, primaryPassword));
        fixed.forEach((name, value) -> found.put(name, value.getBytes(UTF_8)));
        found.keySet().removeIf(name -> patterns.stream().noneMatch(pattern -> pattern.matches(name.getBytes(UTF_8))));
        RespWriter reply = request.reply().map(found.size());
        found.forEach((name, value) -> reply.bulkString(name).bulkString(value));
    }

    /** CONFIG SET name value…: changes all given settings, or none if one is invalid. */
    void set(Request request) {
        CommandException.requireSyntax(request.size() % 2 == 0);
        Map<String, byte[]> changes = new HashMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            String name = request.word(i).equals("primaryauth") ? PRIMARY_PASSWORD : request.word(i);
            String failed = "ERR CONFIG SET failed (possibly related to argument '" + request.quoted(i) + "') - ";
            if (!name.equals(PASSWORD) && !name.equals(PRIMARY_PASSWORD)) {
                CommandException.require(
                        fixed.containsKey(name),
                        "ERR Unknown option or number of arguments for CONFIG SET - '" + request.quoted(i) + "'");
                CommandException.require(
                        request.quoted(i + 1).equals(fixed.get(name)), failed + "can't set immutable config");
            }
            CommandException.require(changes.put(name, request.bytes(i + 1)) == null, failed + "duplicate parameter");
        }
        password = changes.getOrDefault(PASSWORD, password);
        primaryPassword = changes.getOrDefault(PRIMARY_PASSWORD, primaryPassword);
        request.replyOk();
    }
}
