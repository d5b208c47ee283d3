package io.clusterwire.netty.node.internal.migration;

import static io.clusterwire.netty.node.internal.client.Checks.require;
import static io.clusterwire.netty.node.internal.client.Checks.requireSyntax;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.internal.client.Call;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The arguments of MIGRATE.
 *
 * <pre>{@code
 * MIGRATE host port key|"" db timeout [COPY] [REPLACE] [AUTH password | AUTH2 user password] [KEYS key…]
 * }</pre>
 *
 * @param keys each key once
 * @param timeout the longest time without progress, in milliseconds
 */
record MigrateRequest(Target target, List<byte[]> keys, long timeout, boolean isCopy, boolean isReplace) {
    private static final long DEFAULT_TIMEOUT = 1000;
    private static final int MAX_PORT = 65_535;

    /**
     * Requests with an equal target can use the same connection.
     *
     * @param port 0 if the request names no valid one
     * @param credentials the arguments of AUTH, if any
     */
    record Target(String host, int port, long database, List<ByteBuffer> credentials) {}

    static MigrateRequest read(Call request) {
        boolean isCopy = false;
        boolean isReplace = false;
        List<ByteBuffer> credentials = List.of();
        List<byte[]> keys = List.of(request.bytes(3));
        for (int i = 6; i < request.size(); i++) {
            switch (request.word(i)) {
                case "copy" -> isCopy = true;
                case "replace" -> isReplace = true;
                case "auth", "auth2" -> {
                    int count = request.word(i).equals("auth") ? 1 : 2;
                    requireSyntax(i + count < request.size());
                    credentials = IntStream.rangeClosed(i + 1, i + count)
                            .mapToObj(request::bytes)
                            .map(ByteBuffer::wrap)
                            .toList();
                    i += count;
                }
                case "keys" -> {
                    require(
                            request.bytes(3).length == 0,
                            "ERR When using MIGRATE KEYS option, the key argument must be set to the empty string");
                    Set<ByteBuffer> seen = new TreeSet<>();
                    keys = request.from(i + 1).stream()
                            .filter(key -> seen.add(ByteBuffer.wrap(key)))
                            .toList();
                    i = request.size();
                }
                default -> requireSyntax(false);
            }
        }
        long timeout = request.integer(5);
        Target target = new Target(
                new String(request.bytes(1), UTF_8), port(request.quoted(2)), request.integer(4), credentials);
        return new MigrateRequest(target, keys, timeout > 0 ? timeout : DEFAULT_TIMEOUT, isCopy, isReplace);
    }

    private static int port(String text) {
        return text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= MAX_PORT ? Integer.parseInt(text) : 0;
    }
}
