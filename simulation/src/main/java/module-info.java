/**
 * Clusters of Redis and Valkey nodes in virtual time.
 *
 * <p>Unstable: a release may break this module, with an upgrade step in the changelog.
 */
module io.clusterwire.simulation {
    requires transitive io.clusterwire.node;
    requires transitive io.clusterwire.nodes;
    requires transitive io.clusterwire.slot;
    requires io.clusterwire.client;
    requires io.clusterwire.resp;
    requires io.netty.buffer;
    requires static transitive org.jspecify;

    exports io.clusterwire.simulation;
}
