package io.clusterwire.cli.capture;

/** One end of a TCP connection. */
public record Address(String host, int port) {
    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
