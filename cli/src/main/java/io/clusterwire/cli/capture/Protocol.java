package io.clusterwire.cli.capture;

import io.netty.buffer.ByteBuf;

/** Decodes the connections of a capture. */
public interface Protocol {
    /** Returns the name for messages. */
    String name();

    /** Returns the port that a server has by default. */
    int defaultPort();

    /** Returns whether bytes must come after those that their sender had received, even if they were captured earlier. */
    boolean needsCausalOrder();

    /**
     * Returns a decoder for a connection that may be of any protocol.
     *
     * @param flow the direction that is side 0; the other one is side 1
     * @param fromStart whether the connection is read from its first byte; side 0 has opened it then
     * @param losses for what cannot be decoded; reported if the decoder recognises the connection
     */
    Decoder open(Flow flow, boolean fromStart, Losses losses);

    /** Receives the refusal of a connection by {@code server}. */
    default void refused(Address server, Stamp stamp) {}

    /** Prints what is left after the {@code last} packet, and returns the exit status. */
    int finish(Stamp last);

    /** Receives the bytes of both sides of one connection, each once and in order. */
    interface Decoder {
        /** Receives the new bytes of a segment, which are valid during the call. */
        void data(int side, ByteBuf bytes, Stamp stamp);

        /** Receives, before the bytes of a segment, how many of the other side's bytes so far its sender had not received; 0 if that is unknown. */
        default void unreceived(long bytes) {}

        /** Receives the news that the other side has acknowledged bytes of this side that come after all captured ones. */
        default void unseen(int side) {}

        /** Receives the number of bytes that are missing next: {@code cut} off a packet, or not captured at all. */
        void gap(int side, long length, boolean cut, Stamp stamp);

        /** Receives the news that the connection was closed or reset. Bytes that were under way can follow. */
        default void closed() {}

        /** Is called last. */
        void end();

        /** Returns whether the bytes so far show that the connection is of this protocol. */
        boolean isRecognised();

        /** Returns an estimate of the bytes that are kept for unfinished messages. */
        long memory();
    }
}
