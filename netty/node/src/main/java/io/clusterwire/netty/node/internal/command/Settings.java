package io.clusterwire.netty.node.internal.command;

import static io.clusterwire.netty.node.internal.client.Checks.require;
import static io.clusterwire.netty.node.internal.client.Checks.requireSyntax;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.Glob;
import io.clusterwire.netty.node.internal.client.Call;
import io.clusterwire.netty.node.internal.client.Passwords;
import io.clusterwire.netty.node.internal.io.Setup;
import io.clusterwire.netty.node.internal.member.Member;
import io.clusterwire.node.NodeCore;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The settings of a running node, with those that tools and clients read by CONFIG GET. Only the passwords and the node timeout can be changed. */
public final class Settings {
    private static final String PASSWORD = "requirepass";
    private static final String PRIMARY_PASSWORD = "masterauth";
    private static final String NODE_TIMEOUT = "cluster-node-timeout";

    private final ServerVersion version;
    private final int port;
    private final Passwords passwords;
    private final Member member;
    private final Map<String, String> fixed = new HashMap<>();

    public Settings(Setup setup, NodeOptions options, int port, Passwords passwords, Member member) {
        this.member = member;
        version = options.version();
        this.port = port;
        this.passwords = passwords;
        boolean hasTls = setup.tls().clients() != null || setup.tls().bus() != null;
        fixed.put("appendonly", "no");
        fixed.put("cluster-databases", "1"); // valkey-cli reads it before it moves keys.
        fixed.put("cluster-enabled", "yes");
        fixed.put("databases", options.version().isRedis(7, 4) ? "1" : "16");
        fixed.put("maxclients", "" + setup.maxClients());
        fixed.put("maxmemory", "0");
        fixed.put("maxmemory-clients", "" + setup.clientMemory());
        fixed.put("maxmemory-policy", "noeviction");
        fixed.put("notify-keyspace-events", "");
        fixed.put("port", "" + (hasTls ? setup.ports().plain() : port));
        fixed.put("save", "");
        fixed.put("tls-cluster", options.isTls() ? "yes" : "no");
        fixed.put("tls-port", "" + (hasTls ? port : 0));
    }

    ServerVersion version() {
        return version;
    }

    int port() {
        return port;
    }

    Passwords passwords() {
        return passwords;
    }

    /** CONFIG GET pattern… */
    void get(Call request) {
        List<Glob> patterns = IntStream.range(2, request.size())
                .mapToObj(i -> new Glob(request.word(i).getBytes(UTF_8)))
                .toList();
        Map<String, byte[]> found =
                new TreeMap<>(Map.of(PASSWORD, passwords.own(), PRIMARY_PASSWORD, passwords.primary()));
        found.put(NODE_TIMEOUT, ("" + member.call(NodeCore::options).nodeTimeout()).getBytes(UTF_8));
        fixed.forEach((name, value) -> found.put(name, value.getBytes(UTF_8)));
        found.keySet().removeIf(name -> patterns.stream().noneMatch(pattern -> pattern.matches(name.getBytes(UTF_8))));
        RespWriter reply = request.reply().map(found.size());
        found.forEach((name, value) -> reply.bulkString(name).bulkString(value));
    }

    /** CONFIG SET name value…: changes all given settings, or none if one is invalid. */
    void set(Call request, Supplier<String> explanation) {
        requireSyntax(request.size() % 2 == 0);
        Map<String, byte[]> changes = new HashMap<>();
        long timeout = 0;
        for (int i = 2; i < request.size(); i += 2) {
            String name = request.word(i).equals("primaryauth") ? PRIMARY_PASSWORD : request.word(i);
            String failed = "ERR CONFIG SET failed (possibly related to argument '" + request.quoted(i) + "') - ";
            if (name.equals(NODE_TIMEOUT)) {
                timeout = request.integer(i + 1, failed + "argument couldn't be parsed into an integer");
                require(
                        timeout >= 1 && timeout <= Integer.MAX_VALUE,
                        failed + "argument must be between 1 and " + Integer.MAX_VALUE + " inclusive");
            } else if (!name.equals(PASSWORD) && !name.equals(PRIMARY_PASSWORD)) {
                if (!request.quoted(i + 1).equals(fixed.get(name))) {
                    String error = fixed.containsKey(name)
                            ? failed + "can't set immutable config"
                            : "ERR Unknown option or number of arguments for CONFIG SET - '" + request.quoted(i) + "'";
                    throw new CommandException(error + explanation.get());
                }
            }
            require(changes.put(name, request.bytes(i + 1)) == null, failed + "duplicate parameter");
        }
        passwords.set(
                changes.getOrDefault(PASSWORD, passwords.own()),
                changes.getOrDefault(PRIMARY_PASSWORD, passwords.primary()));
        if (timeout != 0) {
            setNodeTimeout(timeout);
        }
        request.replyOk();
    }

    private void setNodeTimeout(long millis) {
        member.call(core -> {
            core.reconfigure(core.options().nodeTimeout(millis), Member.now());
            return true;
        });
    }
}
