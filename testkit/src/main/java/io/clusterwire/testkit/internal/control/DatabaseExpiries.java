package io.clusterwire.testkit.internal.control;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.testkit.internal.backend.KitConnection;
import io.clusterwire.testkit.internal.backend.Node;
import io.clusterwire.testkit.internal.backend.Poll;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The expiries that one database of a primary had at one time, and the commands that change them. Not thread-safe. */
final class DatabaseExpiries {
    private static final int BATCH = 500;

    /** What PTTL and its variants return for a key or a field that does not exist. */
    private static final long MISSING = -2;

    /** A nearer expiry is sent as a time to live: the time could be in the past when the command arrives. */
    private static final long NEAR_MILLIS = 1000;

    /** How Redis and Valkey count the hashes that have expiring fields, in a database's line of INFO. */
    private static final Pattern EXPIRING_FIELDS = Pattern.compile("(subexpiry|keys_with_volatile_items)=[1-9]");

    /** A key, or a field of a hash. The time is in milliseconds since 1970, or 0 while it is unknown. */
    private record Expiry(RespText key, @Nullable RespText field, long time) {
        /** Returns a command for this key, or its variant for this field. */
        List<Object> command(String name, Object... arguments) {
            List<Object> words = new ArrayList<>(List.of(field == null ? name : "H" + name, key.toByteArray()));
            words.addAll(List.of(arguments));
            if (field != null) {
                words.addAll(List.of("FIELDS", 1, field.toByteArray()));
            }
            return words;
        }

        /** Returns a command that does not give an expiry back if a client has just removed it. */
        List<Object> change(String name, long value) {
            // The commands for fields take only one condition.
            return field == null ? command(name, value, "XX", "LT") : command(name, value, "XX");
        }
    }

    private final Control control;
    private final Node primary;
    private final int database;

    /**
     * The time to live of what is due. With a time that has passed, servers publish the event "del" in place of
     * "expired". Redis 7.0 reads its clock twice in a command, so a single millisecond can pass in between.
     */
    private final long lastMillis;

    private final List<Expiry> expiries = new ArrayList<>();
    private List<Expiry> expiring = List.of();
    private final Set<RespText> shrinkingHashes = new LinkedHashSet<>();
    private boolean wasRedirected;

    private DatabaseExpiries(Control control, Status primary, int database) {
        this.control = control;
        this.primary = primary.node();
        this.database = database;
        lastMillis = primary.version().isAtLeast(7, 2, 0) ? 1 : 200;
    }

    /** Changes nothing, and throws if the primary refuses writes. */
    static DatabaseExpiries read(Control control, Status primary, int database) throws IOException {
        DatabaseExpiries result = new DatabaseExpiries(control, primary, database);
        result.addExpiring(
                result.scan().stream().map(key -> new Expiry(key, null, 0)).toList());
        if (EXPIRING_FIELDS.matcher(primary.field("db" + database)).find()) {
            result.addFields();
        }
        if (!result.expiries.isEmpty()) {
            // No expiry is before this time, so the condition never holds.
            result.send(List.of(List.of("PEXPIREAT", result.expiries.get(0).key.toByteArray(), 0, "GT")));
        }
        return result;
    }

    private List<RespText> scan(Object... filter) throws IOException {
        Set<RespText> keys = new LinkedHashSet<>();
        String cursor = "0";
        do {
            List<Object> command = new ArrayList<>(List.of("SCAN", cursor, "COUNT", BATCH));
            command.addAll(List.of(filter));
            RespValue reply = control.askIn(primary, database, List.of(command)).get(0);
            List<RespValue> page = ((RespAggregate) reply).children();
            cursor = page.get(0).text();
            keys.addAll(names(page.get(1)));
        } while (!cursor.equals("0"));
        return List.copyOf(keys);
    }

    private void addFields() throws IOException {
        for (List<RespText> hashes : batches(scan("TYPE", "hash"))) {
            List<RespValue> listings = send(forKeys("HKEYS", hashes));
            List<Expiry> fields = new ArrayList<>();
            for (int i = 0; i < hashes.size(); i++) {
                for (RespText field : names(listings.get(i))) {
                    fields.add(new Expiry(hashes.get(i), field, 0));
                }
            }
            addExpiring(fields);
        }
    }

    private void addExpiring(List<Expiry> candidates) throws IOException {
        List<Long> times = numbers(candidates, candidate -> candidate.command("PEXPIRETIME"));
        for (int i = 0; i < candidates.size(); i++) {
            if (times.get(i) > 0) {
                expiries.add(new Expiry(candidates.get(i).key, candidates.get(i).field, times.get(i)));
            }
        }
    }

    /** Shortens the expiries after a time. */
    void shortenAfter(long lastDue, long millis) throws IOException {
        change(expiries.stream().filter(expiry -> expiry.time > lastDue).toList(), expiry -> {
            long left = expiry.time - millis - System.currentTimeMillis();
            return left < NEAR_MILLIS
                    ? expiry.change("PEXPIRE", Math.max(left, lastMillis))
                    : expiry.change("PEXPIREAT", expiry.time - millis);
        });
    }

    /** Lets the expiries up to a time come at once. Wait for {@link #remaining} next. */
    void expireUpTo(long lastDue) throws IOException {
        expiring = expiries.stream().filter(expiry -> expiry.time <= lastDue).toList();
        change(expiring, expiry -> expiry.change("PEXPIRE", lastMillis));
        expiring.stream().filter(expiry -> expiry.field != null).forEach(expiry -> shrinkingHashes.add(expiry.key));
    }

    /** Leaves out the expiries that a client has changed since they were read. */
    private void change(List<Expiry> chosen, Function<Expiry, List<Object>> command) throws IOException {
        for (List<Expiry> batch : batches(chosen)) {
            List<Long> times = numbers(batch, expiry -> expiry.command("PEXPIRETIME"));
            List<Expiry> unchanged = new ArrayList<>();
            for (int i = 0; i < batch.size(); i++) {
                if (times.get(i) == batch.get(i).time) {
                    unchanged.add(batch.get(i));
                }
            }
            numbers(unchanged, command);
        }
    }

    /** Returns what has not expired yet. Servers delete an expired key when it is accessed. */
    Optional<String> remaining() throws IOException {
        List<Long> times = numbers(expiring, expiry -> expiry.command("PTTL"));
        List<Expiry> left = new ArrayList<>();
        for (int i = 0; i < expiring.size(); i++) {
            // A listener may have stored the key again, with a longer time or with none.
            if (times.get(i) >= 0 && times.get(i) <= lastMillis) {
                left.add(expiring.get(i));
            }
        }
        expiring = left;
        if (!left.isEmpty()) {
            return Optional.of(primary + " still has " + left.size() + " keys or fields that are due");
        }
        if (wasRedirected) {
            scan(); // The source of a migration replies ASK for an expired key, and keeps the key. SCAN deletes it.
            wasRedirected = false;
        }
        dropShrunkHashes();
        return Poll.unless(shrinkingHashes.isEmpty(), primary + " has not deleted the expired fields of a hash");
    }

    /** Servers delete expired fields in the background. Until then, HLEN counts them, and HKEYS does not list them. */
    private void dropShrunkHashes() throws IOException {
        for (List<RespText> hashes : batches(List.copyOf(shrinkingHashes))) {
            List<RespValue> lengths = send(forKeys("HLEN", hashes));
            List<RespValue> listings = send(forKeys("HKEYS", hashes));
            for (int i = 0; i < hashes.size(); i++) {
                if (number(lengths.get(i)) <= names(listings.get(i)).size()) {
                    shrinkingHashes.remove(hashes.get(i));
                }
            }
        }
    }

    private List<Long> numbers(List<Expiry> subjects, Function<Expiry, List<Object>> command) throws IOException {
        List<Long> numbers = new ArrayList<>();
        for (List<Expiry> batch : batches(subjects)) {
            send(batch.stream().map(command).toList()).forEach(reply -> numbers.add(number(reply)));
        }
        return numbers;
    }

    /**
     * Sends each command after ASKING, for the target of a migration. The only errors that it returns are those for a
     * key that is gone: ASK at the source of a migration, and WRONGTYPE if a client has replaced a hash.
     */
    private List<RespValue> send(List<List<Object>> commands) throws IOException {
        List<List<Object>> all = new ArrayList<>(List.of(List.of("SELECT", database)));
        commands.forEach(command -> all.addAll(List.of(List.of("ASKING"), command)));
        List<RespValue> replies = control.send(primary, all);
        List<RespValue> results = new ArrayList<>();
        for (int i = 0; i < replies.size(); i++) {
            RespValue reply = replies.get(i);
            String error = reply.isError() ? reply.text() : "";
            if (error.startsWith("ASK ")) {
                wasRedirected = true;
            } else if (!error.startsWith("WRONGTYPE ")) {
                KitConnection.checked(primary, all.get(i), reply);
            }
            if (i > 0 && i % 2 == 0) {
                results.add(reply);
            }
        }
        return results;
    }

    private static List<List<Object>> forKeys(String name, List<RespText> keys) {
        return keys.stream()
                .map(key -> List.<Object>of(name, key.toByteArray()))
                .toList();
    }

    /** The commands for fields return an array with one number for each field. */
    private static long number(RespValue reply) {
        if (reply instanceof RespAggregate array) {
            return array.children().isEmpty()
                    ? MISSING
                    : number(array.children().get(0));
        }
        return reply.isError() || reply.isNull() ? MISSING : reply.longValue();
    }

    private static List<RespText> names(RespValue reply) {
        return reply instanceof RespAggregate array
                ? array.children().stream().map(RespText.class::cast).toList()
                : List.of();
    }

    private static <T> List<List<T>> batches(List<T> all) {
        List<List<T>> batches = new ArrayList<>();
        for (int from = 0; from < all.size(); from += BATCH) {
            batches.add(all.subList(from, Math.min(from + BATCH, all.size())));
        }
        return batches;
    }
}
