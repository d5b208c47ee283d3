package io.clusterwire.netty.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandTable;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A command with its arguments; argument 0 is the name. Arrays are never copied: those of a decoded request belong to the handler that receives it, and
 * those of a request to be written must not change until the write is complete. Safe for any number of threads that do not change them.
 */
public final class RespRequest {
    private static final int SHOWN_NAME = 64;

    private final byte[][] arguments;

    private RespRequest(byte[][] arguments) {
        this.arguments = arguments;
    }

    /**
     * {@return a request of texts}
     *
     * @param arguments the name and the other arguments, written as UTF-8
     * @throws IllegalArgumentException if there is no name
     */
    public static RespRequest of(String... arguments) {
        byte[][] bytes = new byte[arguments.length][];
        Arrays.setAll(
                bytes, i -> Objects.requireNonNull(arguments[i], "argument").getBytes(UTF_8));
        return of(bytes);
    }

    /**
     * {@return a request of bytes}
     *
     * @param arguments the name and the other arguments, not copied
     * @throws IllegalArgumentException if there is no name
     */
    public static RespRequest of(byte[]... arguments) {
        if (arguments.length == 0) {
            throw new IllegalArgumentException("arguments: none (expected: at least the name of a command)");
        }
        for (byte[] argument : arguments) {
            Objects.requireNonNull(argument, "argument");
        }
        return new RespRequest(arguments);
    }

    /** {@return the name of the command, with its ASCII letters in upper case} It comes from the peer and may contain any character. */
    public String name() {
        byte[] name = arguments[0].clone();
        for (int i = 0; i < name.length; i++) {
            if (name[i] >= 'a' && name[i] <= 'z') {
                name[i] = (byte) (name[i] - 'a' + 'A');
            }
        }
        return new String(name, UTF_8);
    }

    /** {@return the number of arguments, the name included} */
    public int size() {
        return arguments.length;
    }

    /**
     * {@return an argument as UTF-8 text} Invalid UTF-8 is replaced.
     *
     * @param index 0 for the name
     * @throws IndexOutOfBoundsException if there is no such argument
     */
    public String text(int index) {
        return new String(arguments[index], UTF_8);
    }

    /**
     * {@return an argument, not copied}
     *
     * @param index 0 for the name
     * @throws IndexOutOfBoundsException if there is no such argument
     */
    public byte[] bytes(int index) {
        return arguments[index];
    }

    /** {@return all arguments, the name first, not copied} */
    public byte[][] arguments() {
        return arguments;
    }

    /**
     * {@return the keys of the command, not copied; null if they cannot be found} That is the case if the table does not know the command, or if the
     * arguments do not fit it. {@link CommandCursor#wrap} tells these cases apart, and allocates nothing.
     *
     * @param commands the commands to know, usually {@link CommandTable#builtIn()}
     */
    public @Nullable List<byte[]> keys(CommandTable commands) {
        CommandCursor command = new CommandCursor(commands).wrap(arguments);
        if (command.keyCount() < 0) {
            return null;
        }
        byte[][] keys = new byte[command.keyCount()][];
        Arrays.setAll(keys, i -> arguments[command.keyArgument(i)]);
        return List.of(keys);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RespRequest that && Arrays.deepEquals(arguments, that.arguments);
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(arguments);
    }

    /** {@return the escaped name and the size} The other arguments may be passwords. */
    @Override
    public String toString() {
        byte[] name = Arrays.copyOf(arguments[0], Math.min(arguments[0].length, SHOWN_NAME));
        return "RespRequest[" + RespText.of(RespType.BULK_STRING, name) + ", size " + size() + "]";
    }
}
