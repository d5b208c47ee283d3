package io.clusterwire.it.operator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Relays the commands of a script to the nodes, and records them. The command line client waits for each reply, so the
 * bytes between two replies are one command.
 */
final class CommandRelay implements AutoCloseable {
    /** What happens after a node has executed a command, and before the script gets the reply. */
    interface Action {
        void run() throws Exception;
    }

    /** The executed commands, each as the port of its node and its words. */
    final List<String> commands = new CopyOnWriteArrayList<>();

    /** The value of {@code --cli} that uses this relay. */
    final String cli;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private int point;
    private Action action;
    private volatile Exception failure;

    CommandRelay(List<TestNode> nodes, Path folder) throws IOException {
        StringBuilder wrapper = new StringBuilder("case $4 in\n");
        for (TestNode node : nodes) {
            ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            listeners.add(listener);
            wrapper.append(node.port() + ") port=" + listener.getLocalPort() + " ;;\n");
            threads.execute(() -> accept(listener, node.port()));
        }
        wrapper.append("esac\nshift 4\nexec '" + Programs.cli() + "' -p \"$port\" \"$@\"\n");
        cli = "sh " + Files.writeString(folder.resolve("relayed"), wrapper);
    }

    /** Forgets the recorded commands, and runs an action after the command with this number, from 1. */
    synchronized void after(int number, Action next) {
        commands.clear();
        point = number;
        action = next;
    }

    /** Returns whether no connection is open, and throws what the action has thrown. */
    boolean isIdle() {
        if (failure != null) {
            throw new AssertionError(failure);
        }
        return connections.get() == 0;
    }

    private void accept(ServerSocket listener, int port) {
        try {
            while (true) {
                Socket client = listener.accept();
                connections.incrementAndGet();
                threads.execute(() -> relay(client, port));
            }
        } catch (IOException expected) {
            // The relay has been closed.
        }
    }

    private void relay(Socket client, int port) {
        AtomicReference<String> request = new AtomicReference<>("");
        try (client;
                Socket node = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            threads.execute(() -> forward(client, node, request));
            byte[] bytes = new byte[16_384];
            for (int n; (n = node.getInputStream().read(bytes)) > 0; ) {
                String command = request.getAndSet("");
                if (!command.isEmpty()) {
                    record(port
                            + command.replaceAll("(^\\*[0-9]+)?\r\n(\\$[0-9]+\r\n)?", " ")
                                    .stripTrailing());
                }
                client.getOutputStream().write(bytes, 0, n);
            }
        } catch (IOException expected) {
            // The node or the script has been killed.
        } finally {
            connections.decrementAndGet();
        }
    }

    private static void forward(Socket client, Socket node, AtomicReference<String> request) {
        byte[] bytes = new byte[16_384];
        try {
            for (int n; (n = client.getInputStream().read(bytes)) > 0; ) {
                request.accumulateAndGet(new String(bytes, 0, n, ISO_8859_1), String::concat);
                node.getOutputStream().write(bytes, 0, n);
            }
        } catch (IOException expected) {
            // The node or the script has been killed.
        }
        try {
            node.shutdownOutput();
        } catch (IOException expected) {
            // The connection has ended already.
        }
    }

    private synchronized void record(String command) {
        commands.add(command);
        try {
            if (commands.size() == point) {
                action.run();
            }
        } catch (Exception e) {
            failure = e;
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        threads.shutdownNow();
    }
}
