/** A Redis or Valkey cluster in a test, with faults on demand. */
@SuppressWarnings("requires-automatic") // Netty 4.1 jars are automatic modules
module io.clusterwire.testkit {
    requires io.clusterwire.netty.node;
    requires io.netty.codec;
    requires static transitive org.jspecify;
}
