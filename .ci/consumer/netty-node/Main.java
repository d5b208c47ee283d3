package example;

import io.clusterwire.netty.node.NettyNode;
import io.clusterwire.netty.node.Request;
import io.clusterwire.netty.node.Store;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Starts a node around a store without keys, and sends a command to that store. */
final class Main implements Store {
    public static void main(String[] args) throws IOException {
        try (NettyNode node = NettyNode.builder(new Main()).start();
                Socket client = new Socket(node.address().getAddress(), node.address().getPort())) {
            client.getOutputStream().write("GREET you\r\nQUIT\r\n".getBytes(StandardCharsets.UTF_8));
            String replies = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.println(replies.equals("$9\r\nhello you\r\n+OK\r\n"));
        }
    }

    @Override
    public void execute(Request request) {
        request.reply().bulkString("hello " + request.text(1));
    }

    @Override
    public boolean exists(byte[] key) {
        return false;
    }

    @Override
    public long count(int slot) {
        return 0;
    }

    @Override
    public List<byte[]> keys(int slot, int limit) {
        return List.of();
    }

    @Override
    public void drop(int slot) {}
}
