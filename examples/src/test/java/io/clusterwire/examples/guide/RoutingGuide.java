package io.clusterwire.examples.guide;

import io.clusterwire.resp.*;
import io.clusterwire.resp.command.*;
import io.clusterwire.routing.*;
import io.clusterwire.routing.CommandRouting.Target;
import io.clusterwire.routing.CommandRouting.Use;
import io.clusterwire.slot.*;
import io.netty.buffer.*;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** A client for one caller, made of the snippets of docs/codecs/routing.md. It follows only MOVED. */
class RoutingGuide {
    final SlotTable<InetSocketAddress> table = new SlotTable<>();
    private final CommandRouting routing = new CommandRouting(CommandTable.builtIn());
    private final List<InetSocketAddress> seeds;
    private boolean isInTransaction;

    RoutingGuide(List<InetSocketAddress> seeds) {
        this.seeds = seeds;
    }

    RespValue execute(String line) throws IOException {
        ByteBuf in = Unpooled.copiedBuffer(line + "\r\n", StandardCharsets.UTF_8);
        RespRequestReader reader = new RespRequestReader();
        int start = in.readerIndex();
        reader.next(in);

        Target target = routing.route(reader, in);
        CommandCursor command = routing.command();
        if (isInTransaction || command.isWord(0, "multi")) {
            return refuseTransaction(command);
        }
        if (routing.use() != Use.SHARED || command.isWord(0, "msetex")) {
            return RespText.error("ERR unknown command"); // after HELLO, clients fall back to RESP2
        }
        ByteBuf request = in.slice(start, in.readerIndex() - start);
        boolean isScript = routing.isScript(); // now: the routing describes only the last request
        CommandInfo info = command.info();
        boolean isRetryable = info != null && !info.isWrite() && routing.idempotence() == Idempotence.SAME_REPLY;
        return switch (target) {
            case SLOT, ANY_NODE -> call(Math.max(0, routing.slot()), request, isScript, isRetryable);
            case SLOTS -> split(isScript, isRetryable);
            case ALL_PRIMARIES -> sendToPrimaries(request);
            default -> RespText.error("ERR no node for this command");
        };
    }

    RespValue refuseTransaction(CommandCursor command) {
        boolean starts = !isInTransaction;
        boolean discards = command.isWord(0, "discard") && command.argumentCount() == 1;
        isInTransaction = !discards && !command.isWord(0, "exec");
        String code = isInTransaction ? "ERR" : "EXECABORT";
        return starts || discards ? RespText.simple("OK") : RespText.error(code + " no transactions");
    }

    private RespValue split(boolean isScript, boolean isRetryable) throws IOException {
        SplitCommand split = new SplitCommand(routing);
        ReplyMerge merge = new ReplyMerge(split);
        ByteBuf[] parts = new ByteBuf[split.size()];
        for (int part = 0; part < parts.length; part++) {
            parts[part] = Unpooled.buffer();
            split.writeTo(part, parts[part]);
        }
        for (int part = 0; part < parts.length; part++) {
            merge.add(part, call(split.slot(part), parts[part], isScript, isRetryable));
        }
        return merge.reply();
    }

    private RespValue sendToPrimaries(ByteBuf request) throws IOException {
        refreshTable();
        SlotTable.Snapshot<InetSocketAddress> owners = table.snapshot();
        if (!owners.slotsOf(null).isEmpty()) {
            return RespText.error("CLUSTERDOWN Hash slot not served");
        }
        List<InetSocketAddress> nodes = IntStream.range(0, SlotHash.SLOT_COUNT)
                .mapToObj(owners::get)
                .distinct()
                .toList();
        ReplyMerge merge =
                new ReplyMerge(routing, nodes.stream().map(String::valueOf).toList());
        for (int i = 0; i < nodes.size(); i++) {
            merge.add(i, send(nodes.get(i), request));
        }
        return merge.reply();
    }

    void refreshTable() throws IOException {
        for (InetSocketAddress seed : seeds) {
            try (Socket socket = new Socket(seed.getHostString(), seed.getPort())) {
                ReplyStream replies = new ReplyStream(socket.getInputStream());
                if (TopologyGuide.refresh(table, socket.getOutputStream(), replies, seed, false)) {
                    return;
                }
            }
        }
        throw new IOException("no seed is in the cluster");
    }

    RespValue call(int slot, ByteBuf request, boolean isScript, boolean isRetryable) throws IOException {
        InetSocketAddress node = Objects.requireNonNullElse(table.get(slot), seeds.getFirst());
        RespValue reply = send(node, request);
        InetSocketAddress owner =
                TopologyGuide.follow(table, reply, node.getHostString(), false).orElse(null);
        return owner == null ? reply : send(owner, request);
    }

    private static RespValue send(InetSocketAddress node, ByteBuf request) throws IOException {
        try (Socket socket = new Socket(node.getHostString(), node.getPort())) {
            socket.getOutputStream().write(ByteBufUtil.getBytes(request));
            return new ReplyStream(socket.getInputStream()).read();
        }
    }
}
