package io.clusterwire.client.internal.command;

import io.clusterwire.resp.command.CommandCursor;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/** The different keys of a command or transaction, as hashes of 64 bits. Reused, so that reading allocates nothing. */
public final class KeyHashes {
    private long[] hashes = new long[4];
    private int count;

    public void read(ByteBuf commands, CommandParser parser) {
        int all = 0;
        while (commands.isReadable()) {
            parser.next(commands);
            CommandCursor command = parser.command();
            for (int key = 0; key < command.keyCount(); key++) {
                if (all == hashes.length) {
                    hashes = Arrays.copyOf(hashes, 2 * all);
                }
                int argument = command.keyArgument(key);
                hashes[all++] = hash(command.buffer(), command.index(argument), command.length(argument));
            }
        }
        Arrays.sort(hashes, 0, all);
        count = 0;
        for (int i = 0; i < all; i++) {
            if (count == 0 || hashes[i] != hashes[count - 1]) {
                hashes[count++] = hashes[i];
            }
        }
    }

    /** {@return the FNV-1a hash of some bytes} */
    public static long hash(ByteBuf bytes, int index, int length) {
        long hash = 0xcbf29ce484222325L;
        for (int i = index; i < index + length; i++) {
            hash = (hash ^ (bytes.getByte(i) & 0xff)) * 0x100000001b3L;
        }
        return hash;
    }

    /** {@return the size of the array of hashes, in bytes} */
    public long size() {
        return (long) Long.BYTES * hashes.length;
    }

    public int count() {
        return count;
    }

    public long get(int key) {
        return hashes[key];
    }
}
