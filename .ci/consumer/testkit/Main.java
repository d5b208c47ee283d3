package example;

import io.clusterwire.testkit.TestCluster;

public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        try (TestCluster cluster = TestCluster.builder().primaries(1).start()) {
            cluster.primaryOf("key").text("SET", "key", "kept");
            System.out.println(cluster.primaryOf("key").failOver().text("GET", "key"));
        }
    }
}
