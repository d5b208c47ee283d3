package io.clusterwire.nodes.internal;

/** The range of TCP ports. */
public final class Ports {
    public static final int MAX_PORT = 65_535;

    private Ports() {}
}
