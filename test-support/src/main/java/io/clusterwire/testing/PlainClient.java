package io.clusterwire.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A blocking client for tests of servers, independent of the codecs under test. Each character of a text is one byte. Not thread-safe. */
public final class PlainClient implements AutoCloseable {
    /** What {@link #read} returns at the end of the connection. */
    public static final String CLOSED = "(closed)";

    private static final int LIMIT_MILLIS = 60_000;

    private final Socket socket = new Socket();
    private final InputStream in;

    /** Connects, with a small receive buffer: the server soon notices if replies are not read. */
    public PlainClient(InetSocketAddress address) throws IOException {
        socket.setReceiveBufferSize(256 * 1024);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(LIMIT_MILLIS);
        socket.connect(address, LIMIT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** {@return the reply to one command on a new connection} */
    public static String ask(InetSocketAddress address, String line) throws IOException {
        try (PlainClient client = new PlainClient(address)) {
            return client.call(line);
        }
    }

    /** Polls a condition for up to a minute. */
    public static void await(Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) > LIMIT_MILLIS) {
                throw new AssertionError("the condition did not hold within " + LIMIT_MILLIS + " ms");
            }
            Thread.sleep(10);
        }
    }

    /** {@return the request for words that are separated by single blanks} */
    public static String request(String line) {
        String[] words = line.split(" ", -1);
        return Arrays.stream(words)
                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }

    /** {@return the reply to a command} */
    public String call(String line) throws IOException {
        return write(request(line)) ? read() : CLOSED;
    }

    /** Sends bytes, and returns false if the connection has ended. */
    public boolean write(String bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    /** {@return the next reply or push: a bulk string as it is, {@code nil}, an aggregate as {@code [a, b]}, anything else with its type byte} */
    public String read() throws IOException {
        try {
            return value();
        } catch (EOFException | SocketException e) {
            return CLOSED;
        }
    }

    private String value() throws IOException {
        String line = line();
        char type = line.charAt(0);
        if (List.of("$-1", "*-1", "_").contains(line)) {
            return "nil";
        }
        if (type == '$' || type == '=') {
            return new String(in.readNBytes(Integer.parseInt(line.substring(1))), ISO_8859_1) + line();
        }
        if ("*>~%".indexOf(type) < 0) {
            return line;
        }
        List<String> children = new ArrayList<>();
        for (int i = Integer.parseInt(line.substring(1)) * (type == '%' ? 2 : 1); i > 0; i--) {
            children.add(value());
        }
        return children.toString();
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().replace("\r", "");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
