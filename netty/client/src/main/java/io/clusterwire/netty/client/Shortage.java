package io.clusterwire.netty.client;

import io.netty.channel.ChannelException;
import java.lang.reflect.InvocationTargetException;

/** Recognizes that this process could not get a thread or a socket. */
final class Shortage {
    private Shortage() {}

    /** The JVM reports a thread that cannot start with the same type as a full heap. */
    static boolean isOfThreads(OutOfMemoryError error) {
        return String.valueOf(error.getMessage()).contains("thread");
    }

    /** Removes Netty's wrappers from the reason why it gets no socket or selector, such as "Too many open files". */
    static Throwable unwrap(Throwable thrown) {
        boolean isWrapper = thrown instanceof ChannelException || thrown instanceof InvocationTargetException;
        return isWrapper && thrown.getCause() != null ? unwrap(thrown.getCause()) : thrown;
    }
}
