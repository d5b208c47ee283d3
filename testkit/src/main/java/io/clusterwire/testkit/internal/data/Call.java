package io.clusterwire.testkit.internal.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/** The command that is running: its arguments, and everything that it reads and writes. */
final class Call {
    private static final byte[] DEL = ascii("DEL");
    private static final byte[] SET = ascii("SET");
    private static final byte[] PXAT = ascii("PXAT");

    final Keyspace keyspace;
    private final Effects effects;

    /** Expired keys are hidden, but stay until the primary deletes them. */
    boolean replica;

    /** The release whose checks of arguments apply. */
    ServerVersion version = ServerVersion.redis(7, 0, 0);

    String name = "";
    byte[][] arguments = {};
    long now;
    RespWriter reply = new RespWriter();

    Call(Keyspace keyspace, Effects effects) {
        this.keyspace = keyspace;
        this.effects = effects;
    }

    int count() {
        return arguments.length;
    }

    byte[] key() {
        return arguments[1];
    }

    String text(int argument) {
        return new String(arguments[argument], ISO_8859_1);
    }

    boolean isWord(int argument, String word) {
        return arguments[argument].length == word.length() && text(argument).equalsIgnoreCase(word);
    }

    long integer(int argument) {
        return integer(arguments[argument]);
    }

    /** Reads an integer as strictly as servers: a number that prints as the same text. */
    static long integer(byte[] bytes) {
        if (bytes.length == 0 || bytes.length > 20) {
            throw notInteger();
        }
        String text = new String(bytes, ISO_8859_1);
        try {
            long value = Long.parseLong(text);
            if (Long.toString(value).equals(text)) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw notInteger();
        }
        throw notInteger();
    }

    private static CommandException notInteger() {
        return new CommandException("ERR value is not an integer or out of range");
    }

    static CommandException syntaxError() {
        return new CommandException("ERR syntax error");
    }

    boolean isFromPrimary() {
        return now == 0;
    }

    /** The time from which a relative expiry counts. Primaries before Redis 7.0 send such times to their replicas. */
    long start() {
        return isFromPrimary() ? System.currentTimeMillis() : now;
    }

    static byte[] ascii(String text) {
        return text.getBytes(ISO_8859_1);
    }

    static byte[] ascii(long number) {
        return ascii(Long.toString(number));
    }

    /** The entry of a key, null if there is none or it has expired. */
    @Nullable
    Entry find(byte[] key) {
        Entry entry = keyspace.get(key);
        if (entry == null || !entry.isExpired(now)) {
            return entry;
        }
        if (!replica) {
            delete(key);
        }
        return null;
    }

    /** Removes a key here and at the replicas. */
    void delete(byte[] key) {
        keyspace.remove(key);
        changed(DEL, key);
    }

    void put(byte[] key, byte[] value, long expiresAt) {
        keyspace.put(new Entry(key, value, expiresAt));
    }

    /** Sets a key here and at the replicas, which get the same command whatever the client has sent. */
    void store(byte[] key, byte[] value, long expiresAt) {
        put(key, value, expiresAt);
        if (expiresAt == Entry.NO_EXPIRY) {
            changed(SET, key, value);
        } else {
            changed(SET, key, value, PXAT, ascii(expiresAt));
        }
    }

    void reply(@Nullable Entry entry) {
        if (entry == null) {
            reply.nullValue();
        } else {
            reply.bulkString(entry.value());
        }
    }

    /** Replicas are to run this command as it is. */
    void changed() {
        effects.add(arguments);
    }

    /** Replicas are to run another command. */
    void changed(byte[]... command) {
        effects.add(command);
    }
}
