package io.clusterwire.netty.node.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One request of a client. Argument 0 is the name of its command. The arguments stay in the input buffer until they are asked for, and the object serves
 * the next request of its connection. {@link #keep} ends both.
 */
public final class Call {
    /** In place of a slot. */
    public static final int NO_SLOT = -1;

    private static final int MAX_QUOTED = 128;
    private static final int FEW = 8;

    private final ClientConnection client;
    private String name = "";
    private int size;
    private int slot = NO_SLOT;
    private boolean mayChangeKeys;
    private boolean isKept;
    /** The arguments that have been copied. */
    private byte[][] copies = {};
    /** Null once the arguments have been copied or given up. */
    private @Nullable RespRequestReader reader;

    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private @Nullable Object facade;

    Call(ClientConnection client) {
        this.client = client;
    }

    void point(String name, RespRequestReader reader, ByteBuf in) {
        release();
        this.name = name;
        this.reader = reader;
        input = reader.arguments(in);
        size = reader.argumentCount();
        if (size > copies.length) {
            copies = new byte[size][];
        }
    }

    /** Gives up the input and the copies, unless the request is kept. */
    void release() {
        if (!isKept) {
            if (copies.length > FEW) {
                copies = new byte[FEW][];
            }
            Arrays.fill(copies, null);
            reader = null;
            input = Unpooled.EMPTY_BUFFER;
            size = 0;
        }
    }

    /** Copies the arguments, so that the request stays valid, and can be read by other threads. */
    public void keep() {
        if (!isKept) {
            copies = arguments();
            isKept = true;
            reader = null;
            input = Unpooled.EMPTY_BUFFER;
        }
    }

    boolean isKept() {
        return isKept;
    }

    /** The object that represents this request to the store; it is used again with this one. */
    public @Nullable Object facade() {
        return facade;
    }

    public void facade(Object value) {
        facade = value;
    }

    public ClientConnection client() {
        return client;
    }

    /** The name in lower case; a subcommand follows its command and a bar. */
    public String name() {
        return name;
    }

    public void routed(int slot, boolean mayChangeKeys) {
        this.slot = slot;
        this.mayChangeKeys = mayChangeKeys;
    }

    /** The slot of the keys, or {@link #NO_SLOT}. */
    public int slot() {
        return slot;
    }

    /** Whether the command has keys, and is not known to be read-only. */
    public boolean mayChangeKeys() {
        return mayChangeKeys;
    }

    public int size() {
        return size;
    }

    public byte[][] arguments() {
        if (isKept) {
            return copies;
        }
        for (int i = 0; i < size; i++) {
            bytes(i);
        }
        // A request that is not kept clears its array.
        return Arrays.copyOf(copies, size);
    }

    public List<byte[]> from(int index) {
        return Arrays.asList(arguments()).subList(index, size());
    }

    public byte[] bytes(int index) {
        if (index >= size()) {
            throw new CommandException(wrongArity());
        }
        if (reader != null && copies[index] == null) {
            copies[index] = new byte[reader.argumentLength(index)];
            input.getBytes(reader.argumentIndex(index), copies[index]);
        }
        return copies[index];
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
