package example;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.routing.CommandRouting;
import io.clusterwire.routing.ReplyMerge;
import io.clusterwire.routing.SplitCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Routes, splits and merges an MGET. The value of each key is its slot. */
final class Main {
    public static void main(String[] args) {
        ByteBuf in = Unpooled.buffer();
        new RespWriter().wrap(in).command("MGET", "a", "b");
        RespRequestReader reader = new RespRequestReader();
        reader.next(in);
        CommandRouting routing = new CommandRouting(CommandTable.builtIn());
        if (routing.route(reader, in) == CommandRouting.Target.SLOTS) {
            SplitCommand split = new SplitCommand(routing);
            ReplyMerge merge = new ReplyMerge(split);
            for (int part = 0; part < split.size(); part++) {
                split.writeTo(part, Unpooled.buffer());
                merge.add(part, RespAggregate.array(RespScalar.of(split.slot(part))));
            }
            System.out.println(merge.reply());
        }
    }
}
