package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Address;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.TextTable;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.reply.Redirect;
import io.clusterwire.resp.RespValue;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Counts redirections by kind, slot, answering node and target. */
final class Redirections {
    private static final int MAX_ROWS = 100_000;
    /** More than a slot, a host name and a port take. */
    private static final int MAX_LENGTH = 320;

    /** Comparable, so that the table stays fast if many targets have one hash code. */
    private record Key(Redirect.Kind kind, int slot, Address node, String target) implements Comparable<Key> {
        private static final Comparator<Key> ORDER = Comparator.comparing(Key::target)
                .thenComparing(Key::node)
                .thenComparingInt(Key::slot)
                .thenComparing(Key::kind);

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    private record Count(long number, Stamp last) {}

    private final Map<Key, Count> counts = new LinkedHashMap<>();
    private final Map<Redirect.Kind, Long> totals = new EnumMap<>(Redirect.Kind.class);
    private long unlisted;

    /** Returns the redirection that a reply is, or null. */
    static @Nullable Redirect of(RespValue reply) {
        try {
            return reply.isError() && reply.text().length() <= MAX_LENGTH
                    ? Redirect.of(reply).orElse(null)
                    : null;
        } catch (TopologyException e) {
            return null; // It is printed like any other error.
        }
    }

    void count(Address node, Message reply) {
        Redirect redirect = of(reply.value());
        if (redirect == null) {
            return;
        }
        totals.merge(redirect.kind(), 1L, Long::sum);
        String host = switch (redirect.target().kind()) {
            case ADDRESS -> String.valueOf(redirect.target().host());
            case SAME_HOST -> node.host();
            case UNKNOWN -> "?";
        };
        Key key = new Key(
                redirect.kind(),
                redirect.slot(),
                node,
                new Address(host, redirect.target().port()).toString());
        if (counts.size() < MAX_ROWS || counts.containsKey(key)) {
            counts.merge(key, new Count(1, reply.stamp()), (earlier, now) -> new Count(earlier.number + 1, now.last));
        } else {
            unlisted++;
        }
    }

    private List<Map.Entry<Key, Count>> rows() {
        return counts.entrySet().stream()
                .sorted(Comparator.<Map.Entry<Key, Count>>comparingLong(row -> -row.getValue().number)
                        .thenComparingInt(row -> row.getKey().slot))
                .toList();
    }

    void printText(Output out) {
        if (totals.isEmpty()) {
            out.line("no redirections");
            return;
        }
        out.line("redirections: "
                + totals.entrySet().stream()
                        .map(total -> total.getValue() + " " + total.getKey())
                        .collect(Collectors.joining(", ")));
        TextTable table = new TextTable().row("count", "kind", "slot", "from", "to");
        for (Map.Entry<Key, Count> row : rows()) {
            Key key = row.getKey();
            table.row(
                    "" + row.getValue().number,
                    key.kind.name(),
                    key.slot < 0 ? "" : "" + key.slot,
                    key.node.toString(),
                    key.target);
        }
        table.print(out);
        if (unlisted > 0) {
            out.line(unlisted + " more are not listed (limit: " + MAX_ROWS + " rows)");
        }
    }

    void printJson(RespOutput out) {
        for (Map.Entry<Key, Count> row : rows()) {
            Key key = row.getKey();
            out.json(json -> {
                json.writeStartObject();
                row.getValue().last.write(json);
                json.writeStringProperty("from", key.node.toString());
                json.writeStringProperty("to", key.target);
                json.writeStringProperty("redirection", key.kind.name().toLowerCase(Locale.ROOT));
                if (key.slot >= 0) {
                    json.writeNumberProperty("slot", key.slot);
                }
                json.writeNumberProperty("count", row.getValue().number);
                json.writeEndObject();
            });
        }
        if (unlisted > 0) {
            out.json(json -> {
                json.writeStartObject();
                json.writeStringProperty("redirection", "unlisted");
                json.writeNumberProperty("count", unlisted);
                json.writeEndObject();
            });
        }
    }
}
