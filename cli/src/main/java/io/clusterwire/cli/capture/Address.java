package io.clusterwire.cli.capture;

/** One end of a TCP connection. */
public record Address(String host, int port) implements Comparable<Address> {
    /** Keeps hash tables fast if a capture has many addresses with one hash code. */
    @Override
    public int compareTo(Address other) {
        return port != other.port ? Integer.compare(port, other.port) : host.compareTo(other.host);
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
