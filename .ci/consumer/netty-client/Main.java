package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.netty.client.ClusterClient;
import io.clusterwire.resp.RespRequestReader;
import io.clusterwire.resp.StreamBuffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Gets a value from a cluster of one scripted node on loopback. */
final class Main {
    public static void main(String[] args) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
                ClusterClient client = ClusterClient.connect("redis://127.0.0.1:" + server.getLocalPort())) {
            CompletableFuture.runAsync(() -> serve(server));
            System.out.println(client.call("GET", "greeting").join().text().equals("hello"));
        }
    }

    private static void serve(ServerSocket server) {
        String slots = "*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n$9\r\n127.0.0.1\r\n:" + server.getLocalPort() + "\r\n";
        Map<String, String> replies = Map.of("HELLO", "%0\r\n", "CLUSTER", slots, "GET", "$5\r\nhello\r\n");
        RespRequestReader requests = new RespRequestReader();
        StreamBuffer in = new StreamBuffer();
        try (Socket socket = server.accept()) {
            while (in.fill(socket.getInputStream())) {
                while (requests.next(in) > 0) {
                    String name = new String(requests.copyArguments(in)[0], UTF_8);
                    socket.getOutputStream().write(replies.getOrDefault(name, "+OK\r\n").getBytes(UTF_8));
                }
            }
        } catch (IOException e) {
            e.printStackTrace();
        }
    }
}
