package io.clusterwire.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Routes commands that are written as lines of words. */
final class Commands {
    final CommandRouting routing = new CommandRouting(CommandTable.builtIn());
    private final RespRequestReader reader = new RespRequestReader();

    CommandRouting.Target route(String line) {
        ByteBuf in = Unpooled.copiedBuffer(line + "\r\n", UTF_8);
        reader.next(in);
        return routing.route(reader, in);
    }

    SplitCommand split(String line) {
        route(line);
        return new SplitCommand(routing);
    }

    /** A part of a command as a line of words. */
    static String line(SplitCommand split, int part) {
        ByteBuf out = Unpooled.buffer();
        split.writeTo(part, out);
        RespRequestReader reader = new RespRequestReader();
        StringBuilder line = new StringBuilder();
        for (int i = 0, count = reader.next(out); i < count; i++) {
            line.append(i == 0 ? "" : " ")
                    .append(out.toString(reader.argumentIndex(i), reader.argumentLength(i), UTF_8));
        }
        return line.toString();
    }

    /** The part for the slot of a key. */
    static int partOf(SplitCommand split, String key) {
        for (int part = 0; part < split.size(); part++) {
            if (split.slot(part) == SlotHash.slot(key)) {
                return part;
            }
        }
        throw new AssertionError("no part for " + key);
    }
}
