/**
 * One member of a Redis or Valkey cluster as a state machine without I/O.
 *
 * <p>Unstable: a release may break this module, with an upgrade step in the changelog.
 */
module io.clusterwire.node {
    requires transitive io.clusterwire.bus;
    requires transitive io.clusterwire.nodes;
    requires transitive io.clusterwire.slot;
    requires transitive io.netty.buffer;
    requires transitive io.netty.common;
    requires static transitive org.jspecify;

    exports io.clusterwire.node;
}
