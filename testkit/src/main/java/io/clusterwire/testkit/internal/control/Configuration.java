package io.clusterwire.testkit.internal.control;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testkit.internal.backend.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings and users of a node at one time.
 *
 * @param users the rules of each user, as ACL LIST prints them
 */
record Configuration(Map<String, String> settings, Map<String, String> users) {
    /** A node that lacks one of the two commands has nothing that a test could change with it. */
    static Configuration read(Control control, Node node) throws IOException {
        List<RespValue> replies =
                control.sendOptional(node, List.of(List.of("CONFIG", "GET", "*"), List.of("ACL", "LIST")));
        Map<String, String> settings = new TreeMap<>();
        List<String> words = texts(replies.get(0));
        for (int i = 0; i + 1 < words.size(); i += 2) {
            settings.put(words.get(i), words.get(i + 1));
        }
        if (node.proxy.isPresent()) { // These follow the node to a new port.
            settings.keySet().removeIf(name -> name.equals("cluster-port") || name.endsWith("-announce-port"));
        }
        Map<String, String> users = new TreeMap<>();
        for (String line : replies.size() > 1 ? texts(replies.get(1)) : List.<String>of()) {
            String[] parts = line.split(" ", 3); // user NAME RULES
            users.put(parts[1], parts[2]);
        }
        return new Configuration(settings, users);
    }

    private static List<String> texts(RespValue reply) {
        return reply instanceof RespAggregate list
                ? list.children().stream()
                        .map(word -> word.isNull() ? "" : word.text())
                        .toList()
                : List.of();
    }

    /**
     * Returns earlier and later results of {@link #commandsFrom} with only the last command for each setting or user.
     */
    static List<List<String>> merge(List<List<String>> earlier, List<List<String>> later) {
        Stream<List<String>> valid = earlier.stream()
                .filter(old -> later.stream()
                        .noneMatch(next ->
                                next.get(0).equals(old.get(0)) && next.get(2).equals(old.get(2))));
        return Stream.concat(valid, later.stream()).toList();
    }

    /** Returns this configuration with the changes that lie between two others. */
    Configuration with(Configuration before, Configuration after) {
        return new Configuration(
                with(settings, before.settings, after.settings), with(users, before.users, after.users));
    }

    private static Map<String, String> with(
            Map<String, String> base, Map<String, String> before, Map<String, String> after) {
        Map<String, String> result = new TreeMap<>(base);
        result.keySet().removeIf(name -> before.containsKey(name) && !after.containsKey(name));
        after.forEach((name, value) -> {
            if (!value.equals(before.get(name))) {
                result.put(name, value);
            }
        });
        return result;
    }

    /**
     * Returns the commands that turn an earlier configuration into this one. Ports and roles are not settings of a
     * test.
     */
    List<List<String>> commandsFrom(Configuration earlier) {
        List<List<String>> commands = new ArrayList<>();
        settings.forEach((name, value) -> {
            if (!value.equals(earlier.settings.get(name)) && !name.matches("(tls-)?port|(replica|slave)of")) {
                commands.add(List.of("CONFIG", "SET", name, value));
            }
        });
        earlier.users.keySet().stream()
                .filter(name -> !users.containsKey(name))
                .forEach(name -> commands.add(List.of("ACL", "DELUSER", name)));
        users.forEach((name, rules) -> {
            if (!rules.equals(earlier.users.get(name))) {
                commands.add(Stream.concat(Stream.of("ACL", "SETUSER", name, "reset"), Stream.of(rules.split(" ", -1)))
                        .toList());
            }
        });
        return commands;
    }
}
