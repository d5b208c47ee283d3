package io.clusterwire.netty.node.internal.client;

import io.clusterwire.netty.node.CommandException;

/** Checks of a request that end it with an error reply. */
public final class Checks {
    private Checks() {}

    public static void require(boolean condition, String error) {
        if (!condition) {
            throw new CommandException(error);
        }
    }

    public static void requireSyntax(boolean condition) {
        require(condition, "ERR syntax error");
    }
}
