package io.clusterwire.netty.node.internal.client;

import io.clusterwire.resp.RespRequestReader;
import io.netty.buffer.ByteBuf;

/** Executes the requests of all clients. */
public interface RequestHandler {
    /** Executes the last request of a reader. Returns false if it has to wait until the client is resumed: nothing has happened then. */
    boolean dispatch(ClientConnection client, RespRequestReader reader, ByteBuf in);

    /** Called after a command has run, and again when its late reply has been written. */
    void executed(Call request);

    /** Forgets a client whose connection has ended. */
    void closed(ClientConnection client);
}
