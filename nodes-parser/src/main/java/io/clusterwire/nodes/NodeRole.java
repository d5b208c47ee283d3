package io.clusterwire.nodes;

import java.util.List;

/** The role of a node according to its flags. A closed set. */
public enum NodeRole {
    /** Flag {@code master}: may own slots. */
    PRIMARY,
    /** Flag {@code slave}: copies a primary. */
    REPLICA,
    /** Neither flag, as of a node in handshake. */
    UNKNOWN;

    /**
     * {@return the role that a flag names; {@link #UNKNOWN} for every other flag}
     *
     * @param flag compared without case
     */
    public static NodeRole ofFlag(String flag) {
        if (flag.equalsIgnoreCase(ClusterNode.MASTER) || flag.equalsIgnoreCase("primary")) {
            return PRIMARY;
        }
        return flag.equalsIgnoreCase(ClusterNode.SLAVE) || flag.equalsIgnoreCase("replica") ? REPLICA : UNKNOWN;
    }

    /** The role according to all flags; with the flags of both roles, which no server prints, a primary. */
    static NodeRole ofFlags(List<String> flags) {
        NodeRole role = UNKNOWN;
        for (int i = 0; i < flags.size(); i++) {
            NodeRole named = ofFlag(flags.get(i));
            if (named == PRIMARY) {
                return PRIMARY;
            }
            role = named == UNKNOWN ? role : named;
        }
        return role;
    }
}
