package io.clusterwire.examples.proxy;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.netty.buffer.ByteBuf;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.FileRegion;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/**
 * Keeps a reply in a temporary file until its client reads it. A reply that has been requested cannot be left in its
 * connection, because the replies of other clients come after it.
 */
final class ReplyFile {
    /** The JDK copies each write through a direct buffer of its length. */
    private static final int PIECE = 64 << 10;

    private ReplyFile() {}

    /** Returns a message for a channel. Its release deletes the file. */
    static FileRegion of(ByteBuf source, int length) throws IOException {
        FileChannel file = FileChannel.open(Files.createTempFile("proxy-reply", null), READ, WRITE, DELETE_ON_CLOSE);
        try {
            for (int done = 0; done < length; ) {
                done += source.readBytes(file, done, Math.min(PIECE, length - done));
            }
            return new DefaultFileRegion(file, 0, length);
        } catch (IOException | RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }
}
