package io.clusterwire.benchmarks.clients;

import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.resp.command.CommandTable;
import io.clusterwire.routing.CommandRouting;
import io.clusterwire.routing.CommandRouting.Target;
import io.clusterwire.routing.ReplyMerge;
import io.clusterwire.routing.SplitCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** What a proxy asks of the routing, from the bytes of a request on. No peer offers that without a client. */
final class RoutingLoads {
    private static final int KEYS = 100;

    private final CommandRouting routing = new CommandRouting(CommandTable.builtIn());
    private final RespRequestReader reader = new RespRequestReader();
    private final ByteBuf gets = Unpooled.buffer();
    private final ByteBuf mget = Unpooled.buffer();
    private final ByteBuf out = Unpooled.buffer();
    /** The reply to a part, by its number of keys. */
    private final List<RespAggregate> replies = IntStream.rangeClosed(0, KEYS)
            .mapToObj(keys -> RespAggregate.array(
                    Collections.nCopies(keys, RespText.bulk(Loads.VALUE)).toArray(RespValue[]::new)))
            .toList();

    RoutingLoads() {
        RespWriter writer = new RespWriter().wrap(mget).command(1 + KEYS).argument("MGET");
        for (String key : List.of(Loads.KEYS).subList(0, KEYS)) {
            writer.argument(key);
            new RespWriter().wrap(gets).command("GET", key);
        }
    }

    List<Load> all() {
        return List.of(
                Load.checked("read and route a GET", 1, KEYS, this::route),
                Load.checked("the same with split and merge, for each of 100 keys of MGET", 1, KEYS, this::split));
    }

    private boolean route() {
        int routed = 0;
        for (gets.readerIndex(0); gets.isReadable(); ) {
            routed += next(gets) == Target.SLOT ? 1 : 0;
        }
        return routed == KEYS;
    }

    private boolean split() {
        if (next(mget.readerIndex(0)) != Target.SLOTS) {
            return false;
        }
        SplitCommand split = new SplitCommand(routing);
        ReplyMerge merge = new ReplyMerge(split);
        for (int part = 0; part < split.size(); part++) {
            split.writeTo(part, out.clear());
            merge.add(part, replies.get(split.keyCount(part)));
        }
        return merge.reply() instanceof RespAggregate values && values.size() == KEYS;
    }

    private Target next(ByteBuf requests) {
        reader.next(requests);
        return routing.route(reader, requests);
    }
}
