package io.clusterwire.benchmarks.replies;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A connection on loopback whose other end sends the same bytes for each request, from a thread of its own. */
final class LoopbackSender implements Closeable {
    private final Socket client;

    LoopbackSender(byte[] bytes) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            client = new Socket(listener.getInetAddress(), listener.getLocalPort());
            client.setTcpNoDelay(true);
            Socket server = listener.accept();
            Thread.ofPlatform().daemon().name("sender").start(() -> serve(server, bytes));
        }
    }

    private static void serve(Socket server, byte[] bytes) {
        try (server) {
            server.setTcpNoDelay(true);
            while (server.getInputStream().read() >= 0) {
                server.getOutputStream().write(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    InputStream input() throws IOException {
        return client.getInputStream();
    }

    void request() throws IOException {
        client.getOutputStream().write(0);
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
