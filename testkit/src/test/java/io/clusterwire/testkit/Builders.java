package io.clusterwire.testkit;

/** With {@code -Dkit.proxied=true}, the tests of faults run through proxies. */
final class Builders {
    static final boolean IS_PROXIED = Boolean.getBoolean("kit.proxied");

    private Builders() {}

    static ClusterBuilder create() {
        return IS_PROXIED ? TestCluster.builder().proxied() : TestCluster.builder();
    }

    /** Saves the start of a JVM for each cluster of servers. Such a cluster cannot isolate a node. */
    static ClusterBuilder withoutRelay(ClusterBuilder builder) {
        return builder.setting("cluster-announce-bus-port", "0");
    }
}
