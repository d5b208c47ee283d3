/** RESP2 and RESP3 handlers for Netty pipelines. */
module io.clusterwire.netty.resp {
    requires transitive io.clusterwire.resp;
    requires transitive io.netty.transport;
    requires static transitive org.jspecify;

    exports io.clusterwire.netty.resp;
}
