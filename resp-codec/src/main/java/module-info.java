/** RESP2 and RESP3 codecs for both sides of a connection. */
@SuppressWarnings("module") // the module that reads the internal package is compiled later
module io.clusterwire.resp {
    requires transitive io.netty.buffer;
    requires transitive io.netty.common;
    requires static transitive org.jspecify;

    exports io.clusterwire.resp;
    exports io.clusterwire.resp.command;
    exports io.clusterwire.resp.command.internal to
            io.clusterwire.netty.node;
}
