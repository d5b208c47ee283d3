package io.clusterwire.testkit.internal.relay;

/**
 * What the relay knows about one server.
 *
 * @param relayPort the bus port that the server announces, on which the relay listens
 * @param busPort the port on which the server listens
 * @param id the server's node id; "-" before its first start
 */
public record Route(int relayPort, int busPort, String id, boolean isRunning, boolean isFrozen, boolean isIsolated) {
    /** {@return the route as a line of the relay's input} */
    public String toLine() {
        return relayPort + " " + busPort + " " + id + " " + isRunning + " " + isFrozen + " " + isIsolated;
    }

    static Route parse(String line) {
        String[] words = line.split(" ", -1);
        return new Route(
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                words[2],
                Boolean.parseBoolean(words[3]),
                Boolean.parseBoolean(words[4]),
                Boolean.parseBoolean(words[5]));
    }
}
