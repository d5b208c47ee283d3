package example;

import io.clusterwire.testkit.TestCluster;

public class Main {
    public static void main(String[] arguments) {
        try (TestCluster cluster = TestCluster.builder().servers().primaries(1).start()) {
            cluster.node(1).isolate();
            cluster.node(1).heal();
            System.out.println(cluster.node(0).text("EVAL", "return 'served'", "0"));
        }
    }
}
