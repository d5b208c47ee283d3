package io.clusterwire.nodes.command;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;
import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;

/** Checks and writes arguments of commands. */
final class Arguments {
    private final byte[] scratch = new byte[ID_LENGTH];

    static RespWriter cluster(RespWriter out, int arguments, String subcommand) {
        return out.command(2 + arguments).argument("CLUSTER").argument(subcommand);
    }

    RespWriter id(RespWriter out, NodeId id) {
        if (id.length() != ID_LENGTH) {
            return out.argument(id.toByteArray());
        }
        id.copyTo(scratch, 0);
        return out.argument(scratch);
    }

    /** Refuses what came with a later release. */
    static void require(ServerVersion version, String what, int major, int minor, int patch) {
        if (!version.isAtLeast(major, minor, patch)) {
            throw new IllegalArgumentException(
                    what + ": " + version + " (expected: " + major + "." + minor + "." + patch + " or later)");
        }
    }

    /** Refuses what only some releases of one family have. */
    static void require(boolean supported, String what, ServerVersion version, String since) {
        if (!supported) {
            throw new IllegalArgumentException(what + ": " + version + " (expected: " + since + " or later)");
        }
    }

    static void checkAddress(String host, int port) {
        if (host.isEmpty()) {
            throw new IllegalArgumentException("host: empty (expected: an address)");
        }
        check("port", port, 1, MAX_PORT);
    }

    static void checkSlot(int slot) {
        check("slot", slot, 0, SlotHash.SLOT_COUNT - 1);
    }

    static void check(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + ": " + value + " (expected: " + min + ".." + max + ")");
        }
    }
}
