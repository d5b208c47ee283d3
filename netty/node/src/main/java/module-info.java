/**
 * A member of a Redis or Valkey cluster on Netty, around a store of your own.
 *
 * <p>Unstable: a release may break this module, with an upgrade step in the changelog.
 */
@SuppressWarnings("module") // the test kit, which reads internal packages, is compiled later
module io.clusterwire.netty.node {
    requires transitive io.clusterwire.node;
    requires transitive io.netty.handler;
    requires transitive io.netty.transport;
    requires io.netty.codec;
    requires jdk.management;
    requires static transitive org.jspecify;

    exports io.clusterwire.netty.node;
    exports io.clusterwire.netty.node.internal.io to
            io.clusterwire.testkit;
    exports io.clusterwire.netty.node.internal.rdb to
            io.clusterwire.testkit;
}
