package io.clusterwire.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaSuiteTest extends SuiteContract {
    @Override
    ClusterBuilder builder() {
        return TestCluster.builder();
    }

    @Test
    void noThreadOfANodeKeepsTheJvmAlive() {
        try (TestCluster cluster = builder().unformed(1).start()) {
            cluster.node(0).restart();
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().startsWith("clusterwire-kit"))
                    .isNotEmpty()
                    .allMatch(Thread::isDaemon);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CONFIG SET notify-keyspace-events Egx",
                "CONFIG SET slowlog-log-slower-than 0",
                "CONFIG REWRITE",
                "ACL SETUSER app",
                "EVAL return 0",
                "FUNCTION DUMP",
                "FUNCTION LOAD code",
                "CLIENT TRACKING ON",
                "DEBUG RELOAD",
                "OBJECT ENCODING a"
            })
    void whatOnlyServersCanDoNamesThem(String command) {
        try (TestCluster cluster = builder().primaries(1).replicas(0).start()) {
            assertThat(cluster.node(0).call(command.split(" ", -1)).text()).contains("servers()");
        }
    }
}
