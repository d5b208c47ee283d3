package io.clusterwire.testkit.internal.backend;

import java.io.IOException;
import java.net.BindException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses the client ports of one cluster. Thread-safe. */
public final class Ports {
    /** The highest client port that has a bus port. */
    public static final int HIGHEST = 65_535 - ReservedPort.BUS_OFFSET;

    /** How often a cluster or a node is started if a port {@linkplain #wasTaken was taken}. */
    public static final int ATTEMPTS = 3;

    /** More fixed ports than a cluster is likely to need. */
    private static final int SERIES = 1000;

    private final int first;
    private final Deque<Integer> preferred;
    private final Map<Integer, ReservedPort> taken = new HashMap<>();

    private Ports(int first, List<Integer> preferred) {
        this.first = first;
        this.preferred = new ArrayDeque<>(preferred);
    }

    /** {@return a choice of free ports, which tries these first} */
    public static Ports free(List<Integer> preferred) {
        return new Ports(0, preferred);
    }

    /** {@return a choice of consecutive ports} */
    public static Ports from(int first) {
        return new Ports(first, List.of());
    }

    /**
     * {@return whether a start has failed because a port was taken between its choice and its use} A reservation keeps
     * only other test clusters away.
     */
    public static boolean wasTaken(Exception failure) {
        return failure instanceof TakenPortException || failure.getCause() instanceof TakenPortException;
    }

    synchronized ReservedPort take() throws IOException {
        return first > 0 ? takeNext() : takeFree();
    }

    /** Reserves a free port that does not get in the way of the fixed ones. */
    ReservedPort takeSpare() throws IOException {
        while (true) {
            ReservedPort port = ReservedPort.take();
            if (first == 0 || Math.floorMod(port.number - first, ReservedPort.BUS_OFFSET) >= SERIES) {
                return port;
            }
            port.close();
        }
    }

    private ReservedPort takeNext() throws IOException {
        taken.values().removeIf(ReservedPort::isClosed);
        int number = first;
        while (taken.containsKey(number)) {
            number++;
        }
        if (number > HIGHEST) {
            throw new IOException("no port is left from " + first + " to " + HIGHEST + ": choose a lower firstPort()");
        }
        try {
            ReservedPort port = ReservedPort.fixed(number);
            taken.put(number, port);
            return port;
        } catch (BindException e) {
            throw new IOException(
                    "port " + number + " or its bus port " + (number + ReservedPort.BUS_OFFSET)
                            + " is in use: end what uses it, or choose another firstPort()",
                    e);
        }
    }

    private ReservedPort takeFree() throws IOException {
        try {
            return preferred.isEmpty() ? ReservedPort.take() : new ReservedPort(preferred.remove());
        } catch (BindException e) {
            return ReservedPort.take();
        }
    }
}
