package io.clusterwire.cli.capture;

import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.ExitStatus;
import java.util.EnumSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What is reported on standard error after a capture. */
final class Summary {
    private static final int MAX_LISTED_PORTS = 8;

    final Losses losses = new Losses();
    /** Cuts and gaps in other connections. They matter if they may be why nothing was recognised. */
    private final Losses otherLosses = new Losses();

    private final Protocol protocol;
    private final TreeSet<Integer> ports = new TreeSet<>();
    private final TreeSet<Integer> tlsPorts = new TreeSet<>();
    /** The filters for the tunnels that were opened. */
    private final TreeSet<String> tunnels = new TreeSet<>();
    /** The number of packets in each encapsulation that was not opened. */
    private final Map<String, Long> skipped = new TreeMap<>();

    private long others;

    Summary(Protocol protocol) {
        this.protocol = protocol;
    }

    void connection(Flow flow, int port, boolean recognised, boolean tls, Losses ofConnection) {

        if (recognised) {
            ports.add(port);
            losses.addAll(ofConnection, EnumSet.allOf(Loss.class));
            return;
        }
        others++;
        if (tls) {
            tlsPorts.add(port);
            losses.add(Loss.TLS, flow.toString());
        } else {
            otherLosses.addAll(ofConnection, EnumSet.of(Loss.CUT, Loss.GAP));
        }
    }

    void tunnel(String filter) {
        if (tunnels.size() < MAX_LISTED_PORTS) {
            tunnels.add(filter);
        }
    }

    void skipped(String encapsulation) {
        skipped.merge(encapsulation, 1L, Long::sum);
    }

    /** Returns the command that captures the traffic again. */
    String tcpdump() {
        TreeSet<Integer> seen = ports.isEmpty() ? tlsPorts : ports;
        String filter;
        if (seen.isEmpty()) {
            filter = "port " + protocol.defaultPort();
        } else if (seen.size() > MAX_LISTED_PORTS) {
            filter = "portrange " + seen.first() + "-" + seen.last();
        } else {
            filter = "port " + seen.stream().map(String::valueOf).collect(Collectors.joining(" or "));
        }
        return "tcpdump -i any -s 0 -B 65536 -U -w new.pcap 'tcp " + filter
                + tunnels.stream().map(tunnel -> " or " + tunnel).collect(Collectors.joining())
                + "' # list the ports of all nodes";
    }

    /** Reports the sentences and returns the exit status. Only a {@code whole} file can show that there was no traffic. */
    int report(long packets, boolean whole, Consumer<String> sentences) {
        if (!skipped.isEmpty()) {
            sentences.accept("skipped tunnels that cannot be decoded: "
                    + skipped.entrySet().stream()
                            .map(each -> each.getKey() + " (" + Counted.of(each.getValue(), "packet") + ")")
                            .collect(Collectors.joining(", "))
                    + ". For the traffic inside them, capture in the pod or on the tunnel's own interface.");
        }
        if (!ports.isEmpty() || !whole) {
            return losses.report(tcpdump(), sentences);
        }
        losses.addAll(otherLosses, EnumSet.allOf(Loss.class));
        losses.report(tcpdump(), sentences);
        sentences.accept("no readable " + protocol.name() + " traffic in " + Counted.of(packets, "packet") + " ("
                + Counted.of(others, "TCP connection") + " with other data)."
                + (tlsPorts.isEmpty() && skipped.isEmpty()
                        ? " 'clusterwire resp' reads the client port, 'clusterwire bus' the bus port (client port + 10000). To capture it: "
                                + tcpdump()
                        : ""));
        return ExitStatus.UNREADABLE;
    }
}
