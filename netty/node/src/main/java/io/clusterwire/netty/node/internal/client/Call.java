package io.clusterwire.netty.node.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.resp.RespWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** One request of a client. Argument 0 is the name of its command. */
public final class Call {
    private static final int MAX_QUOTED = 128;

    private final ClientConnection client;
    private final String name;
    private final byte[][] arguments;
    private final int writtenSlot;

    public Call(ClientConnection client, String name, byte[][] arguments, int writtenSlot) {
        this.client = client;
        this.name = name;
        this.arguments = arguments;
        this.writtenSlot = writtenSlot;
    }

    public ClientConnection client() {
        return client;
    }

    /** The name in lower case; a subcommand follows its command and a bar. */
    public String name() {
        return name;
    }

    /** The slot of the keys that the command can change, -1 for none. */
    public int writtenSlot() {
        return writtenSlot;
    }

    public int size() {
        return arguments.length;
    }

    public byte[][] arguments() {
        return arguments;
    }

    public List<byte[]> from(int index) {
        return Arrays.asList(arguments()).subList(index, size());
    }

    public byte[] bytes(int index) {
        if (index >= size()) {
            throw new CommandException(wrongArity());
        }
        return arguments[index];
    }

    public long integer(int index) {
        return integer(index, "ERR value is not an integer or out of range");
    }

    /** Reads a number as strictly as servers: it must print as the same text. */
    public long integer(int index, String error) {
        String text = quoted(index);
        try {
            long value = Long.parseLong(text);
            Checks.require(Long.toString(value).equals(text), error);
            return value;
        } catch (NumberFormatException e) {
            throw new CommandException(error);
        }
    }

    /** The start of an argument, for errors. */
    public String quoted(int index) {
        return quoted(bytes(index));
    }

    public static String quoted(byte[] argument) {
        return new String(argument, 0, Math.min(argument.length, MAX_QUOTED), UTF_8);
    }

    /** An option in lower case. */
    public String word(int index) {
        return quoted(index).toLowerCase(Locale.ROOT);
    }

    public String wrongArity() {
        return "ERR wrong number of arguments for '" + name + "' command";
    }

    public RespWriter reply() {
        client.requireRunning(this);
        return client.reply();
    }

    public void replyOk() {
        reply().simpleString("OK");
    }
}
