package example;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.text.NodesTextReader;
import java.nio.charset.StandardCharsets;

/** Reads a reply to CLUSTER NODES that PowerShell has saved. The check must not be among the dependencies. */
final class Main {
    public static void main(String[] args) {
        if (ClassLoader.getSystemResource("io/clusterwire/nodes/check/ClusterCheck.class") != null) {
            throw new AssertionError("nodes-parser brings the check");
        }
        String text = "07c37dfeb235213a872192d90877d0cd55635b91 127.0.0.1:30001@31001 myself,master - 0 0 1 connected 0-5460\r\n";
        byte[] file = text.getBytes(StandardCharsets.UTF_16);
        System.out.println(NodesTextReader.NODES.parseFile(file).owner(5460).map(ClusterNode::port));
    }
}
