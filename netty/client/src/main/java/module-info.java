/**
 * A client for Redis and Valkey clusters on Netty.
 *
 * <p>Unstable: a release may break this module, with an upgrade step in the changelog.
 */
module io.clusterwire.netty.client {
    requires transitive io.clusterwire.client;
    requires transitive io.netty.handler;
    requires transitive io.netty.transport;
    requires io.netty.codec;
    requires jdk.net;
    requires static transitive org.jspecify;

    exports io.clusterwire.netty.client;
}
