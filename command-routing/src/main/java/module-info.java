/** The routes of commands in a cluster: their nodes and connections, splitting and merging, redirections and retries. */
@SuppressWarnings("module") // the module that reads the internal package is compiled later
module io.clusterwire.routing {
    requires transitive io.clusterwire.slot;
    requires transitive io.clusterwire.resp;
    requires transitive io.netty.buffer;
    requires transitive io.netty.common;
    requires static transitive org.jspecify;

    exports io.clusterwire.routing;
    exports io.clusterwire.routing.internal to
            io.clusterwire.client;
}
