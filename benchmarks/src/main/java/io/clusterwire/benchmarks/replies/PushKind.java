package io.clusterwire.benchmarks.replies;

import io.clusterwire.benchmarks.replies.ReplyKind.Replies;
import io.clusterwire.resp.Push;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A row of the comparison of pushes. Under RESP2, they are the arrays that a subscriber receives. */
record PushKind(String kind, boolean isLong, int protocol) {
    /** A row ends after so many pushes or bytes. */
    private static final int PUSHES = 8192;

    private static final int BYTES = 2 << 20;

    static List<PushKind> all() {
        List<PushKind> kinds = new ArrayList<>();
        for (int protocol : new int[] {3, 2}) {
            for (String kind : List.of(Push.MESSAGE, Push.PMESSAGE, Push.INVALIDATE)) {
                kinds.add(new PushKind(kind, false, protocol));
                kinds.add(new PushKind(kind, true, protocol));
            }
        }
        return kinds;
    }

    Replies pushes() {
        Random random = new Random(1);
        ByteBuf bytes = Unpooled.buffer();
        RespWriter out = new RespWriter().wrap(bytes).protocol(protocol);
        int count = 0;
        for (; count < PUSHES && bytes.writerIndex() < BYTES; count++) {
            if (kind.equals(Push.INVALIDATE)) {
                writeInvalidation(out, random);
            } else {
                writeMessage(out, random);
            }
        }
        return new Replies(ByteBufUtil.getBytes(bytes), count);
    }

    private void writeMessage(RespWriter out, Random random) {
        if (kind.equals(Push.PMESSAGE)) {
            out.push(4).bulkString(kind).bulkString("news:*");
        } else {
            out.push(3).bulkString(kind);
        }
        out.bulkString("news:" + Element.text(random, 3, 12));
        out.bulkString(new byte[isLong ? random.nextInt(1000, 10_000) : random.nextInt(4, 201)]);
    }

    private void writeInvalidation(RespWriter out, Random random) {
        if (protocol == 3) {
            out.push(2).bulkString(kind);
        } else {
            out.push(3).bulkString(Push.MESSAGE).bulkString("__redis__:invalidate");
        }
        int keys = isLong ? 100 : 1;
        out.array(keys);
        for (int i = 0; i < keys; i++) {
            Element.TEXT.write(out, random);
        }
    }

    @Override
    public String toString() {
        String content = kind.equals(Push.INVALIDATE)
                ? (isLong ? "100 keys" : "1 key")
                : (isLong ? "1 to 10 kB" : "4 to 200 bytes");
        return kind + ", " + content + ", RESP" + protocol;
    }
}
