package io.clusterwire.client;

/** The process at one address of a {@link SimulatedNode}, and what is wrong with it. */
final class SimulatedServer {
    final String name;
    /** Before this time it accepts no connection and reads nothing. */
    long silentUntil;
    /** It refuses connections. */
    boolean isDead;
    /** CLUSTER SLOTS omits it, as it omits a replica that has no data yet. */
    boolean isUnlisted;
    /** It has been forgotten and reset: it answers, but gets no messages. */
    boolean isRemoved;
    /** A node of another cluster has its address. */
    boolean isForeign;

    SimulatedServer(String name) {
        this.name = name;
    }

    String id() {
        return String.format("%040x", name.hashCode() + (isForeign ? 1_000_000 : 0));
    }

    /** Its element in CLUSTER SLOTS. */
    String entry() {
        return "*3\r\n+" + name + "\r\n:1\r\n+" + id() + "\r\n";
    }
}
