package io.clusterwire.routing;

import io.clusterwire.resp.RespWriter;
import io.clusterwire.resp.command.CommandCursor;
import io.clusterwire.resp.command.CommandInfo;
import io.netty.buffer.ByteBuf;
import java.util.Objects;

/**
 * A command for several slots, such as MGET, as one command for each slot. The parts are not atomic: each succeeds or
 * fails alone. Their order is unspecified.
 *
 * <pre>{@code
 * SplitCommand split = new SplitCommand(routing);
 * ReplyMerge merge = new ReplyMerge(split);
 * for (int part = 0; part < split.size(); part++) {
 *     ByteBuf command = Unpooled.buffer();
 *     split.writeTo(part, command);
 *     send(split.slot(part), command, merge, part);
 * }
 * }</pre>
 *
 * <p>It does not copy the request. So write all parts before the buffer changes and before the next request is read or
 * routed, and keep their bytes for a retry. The other methods and the {@link ReplyMerge} stay valid. Not thread-safe.
 */
public final class SplitCommand {
    private final CommandRouting routing;
    private final long sequence;
    private final CommandCursor command;
    final CommandInfo info;
    final KeyParts parts;
    private final RespWriter writer = new RespWriter();

    /**
     * Splits a command.
     *
     * @param routing a routing that has just returned {@link CommandRouting.Target#SLOTS}
     * @throws IllegalArgumentException if the command cannot be split
     * @throws IllegalStateException if another request has been read since
     */
    public SplitCommand(CommandRouting routing) {
        this.routing = routing;
        sequence = routing.sequence();
        routing.requireCurrent(sequence);
        command = routing.command();
        if (!isPossible(command)) {
            throw new IllegalArgumentException("command: " + command.info() + " (expected: one that can be split)");
        }
        info = Objects.requireNonNull(command.info());
        parts = new KeyParts(routing);
    }

    /**
     * Whether a command can be split: servers say so, all keys have their values, and no condition connects the keys.
     */
    static boolean isPossible(CommandCursor command) {
        CommandInfo info = command.info();
        int last = command.keyCount() - 1;
        if (info == null || last < 1 || !info.requestPolicy().equals("multi_shard")) {
            return false;
        }
        int first = command.keyArgument(0);
        int step = command.keyArgument(1) - first;
        int end = command.keyArgument(last) + step;
        if (end != first + (last + 1) * step || end > command.argumentCount()) {
            return false;
        }
        for (int i = end; i < command.argumentCount(); i++) {
            if (command.isWord(i, "nx") || command.isWord(i, "xx")) {
                return false;
            }
        }
        return true;
    }

    /** {@return the number of parts, 2 or more if the keys are in several slots} */
    public int size() {
        return parts.size();
    }

    /**
     * {@return the slot of a part}
     *
     * @param part 0 to {@code size() - 1}
     */
    public int slot(int part) {
        return parts.slot(part);
    }

    /**
     * {@return the number of keys in a part} While its slot migrates, a part with several keys can get TRYAGAIN, and a
     * later command for one of them can then overtake it.
     *
     * @param part 0 to {@code size() - 1}
     */
    public int keyCount(int part) {
        return parts.keyCount(part);
    }

    /**
     * Writes the command of a part, with its keys in their original order.
     *
     * @param part 0 to {@code size() - 1}
     * @param out where to append it. If the call throws, the writer index stays where it was
     * @throws IllegalStateException if another request has been read or routed since the command was split
     * @throws IndexOutOfBoundsException if there is no such part, or the buffer has no room
     */
    public void writeTo(int part, ByteBuf out) {
        routing.requireCurrent(sequence);
        int start = out.writerIndex();
        try {
            writer.reset().wrap(out);
            writePart(part);
        } catch (RuntimeException | Error e) {
            out.writerIndex(start);
            throw e;
        }
    }

    private void writePart(int part) {
        int first = command.keyArgument(0);
        int step = command.keyArgument(1) - first;
        int end = first + parts.keyCount() * step;
        int count = parts.keyCount(part);
        writer.command(command.argumentCount() - (parts.keyCount() - count) * step);
        for (int i = 0; i < first; i++) {
            if (i == command.countArgument()) {
                writer.argument(count);
            } else {
                writeArgument(i);
            }
        }
        for (int i = 0; i < count; i++) {
            int key = command.keyArgument(parts.position(part, i));
            for (int j = key; j < key + step; j++) {
                writeArgument(j);
            }
        }
        for (int i = end; i < command.argumentCount(); i++) {
            writeArgument(i);
        }
    }

    private void writeArgument(int argument) {
        writer.argument(command.buffer(), command.index(argument), command.length(argument));
    }
}
