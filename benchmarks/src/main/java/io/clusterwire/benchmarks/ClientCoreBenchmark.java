package io.clusterwire.benchmarks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterwire.client.ClientCore;
import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * A command in a cluster client without sockets: submit a GET of a 16-byte key, write it, read its reply of 32 bytes, deliver it in
 * place. One at a time, and 256 at a time.
 */
@State(Scope.Thread)
public class ClientCoreBenchmark extends Timing {
    private static final int PIPELINE = 256;
    private static final String HELLO = "%1\r\n$2\r\nid\r\n:1\r\n";
    private static final String TOPOLOGY = "*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n$4\r\nnode\r\n:7000\r\n";
    private static final byte[] REPLY = ("$32\r\n" + "v".repeat(32) + "\r\n").getBytes(US_ASCII);

    private final ClientCore<Object> core =
            new ClientCore<>(ClientOptions.DEFAULT, List.of(InetSocketAddress.createUnresolved("node", 7000)), 1, 0);
    private final ByteBuf[] commands = new ByteBuf[1024];
    private final ByteBuf out = Unpooled.buffer(1 << 16);
    private final ByteBuf in = Unpooled.buffer(1 << 16);
    private final Object call = new Object();
    private int link;
    private int next;

    @Setup
    public void connect() {
        for (String reply : List.of(HELLO, TOPOLOGY)) {
            for (Event event = core.next(); event != Event.NONE; event = core.next()) {
                link = core.link();
                if (event == Event.OPEN) {
                    core.connected(link, 0);
                } else {
                    core.writeTo(out.clear());
                }
            }
            in.clear().writeCharSequence(reply, US_ASCII);
            core.received(link, in, 0);
        }
        for (int i = 0; i < commands.length; i++) {
            commands[i] = Unpooled.buffer();
            RespWriter writer = new RespWriter();
            writer.wrap(commands[i]).command(2).argument("GET").argument(String.format(Locale.ROOT, "key:%012d", i));
        }
    }

    @Benchmark
    public int oneAtATime() {
        return exchange(1);
    }

    @Benchmark
    @OperationsPerInvocation(PIPELINE)
    public int pipeline() {
        return exchange(PIPELINE);
    }

    /** Returns the number of bytes in the replies. */
    int exchange(int count) {
        for (int i = 0; i < count; i++) {
            core.submit(call, commands[next++ & (commands.length - 1)].readerIndex(0), 0);
        }
        int bytes = take();
        in.clear();
        for (int i = 0; i < count; i++) {
            in.writeBytes(REPLY);
        }
        core.received(link, in, 0);
        return bytes + take();
    }

    private int take() {
        int bytes = 0;
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            if (event == Event.OUTPUT) {
                core.writeTo(out.clear());
            } else if (event == Event.REPLY && core.call() == call) {
                bytes += core.replyLength();
            } else {
                throw new IllegalStateException(event.toString());
            }
        }
        return bytes;
    }
}
