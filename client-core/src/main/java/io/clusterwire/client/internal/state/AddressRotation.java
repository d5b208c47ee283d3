package io.clusterwire.client.internal.state;

/** Counts the attempts at the addresses of one host name, which the driver tries in turn. */
public final class AddressRotation {
    private int addresses = 1;
    /** The shared connections that have ended since the node last reported a topology. */
    private int attempts;

    /** The name has this many addresses. */
    public void resolved(int count) {
        addresses = count;
    }

    /** A shared connection has ended. */
    public void attemptEnded() {
        attempts = Math.min(attempts + 1, addresses);
    }

    public void reportedTopology() {
        attempts = 0;
    }

    /** {@return whether an address is left for the attempt after the current one} */
    boolean hasOther() {
        return attempts + 1 < addresses;
    }

    /** {@return whether an attempt has ended, and an address is left for the next one} */
    boolean hasUntried() {
        return attempts > 0 && attempts < addresses;
    }
}
