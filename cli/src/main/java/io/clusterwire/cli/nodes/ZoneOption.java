package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.nodes.check.ClusterCheck;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/** The option {@code --zone HOST=NAME}. */
public final class ZoneOption {
    @Option(
            names = "--zone",
            paramLabel = "HOST=NAME",
            description =
                    "The zone of a host, given by IP address or hostname; repeatable (default: the zones in the dump).")
    private List<String> zones = List.of();

    /**
     * The names of the zones by host.
     *
     * @throws CliException if a value is malformed, or a host has two zones
     */
    public Map<String, String> byHost() {
        Map<String, String> byHost = new LinkedHashMap<>();
        for (String zone : zones) {
            String[] parts = zone.split("=", -1);
            if (parts.length != 2 || parts[0].isBlank() || parts[1].isBlank()) {
                throw CliException.usage("--zone: expected HOST=NAME, found " + EscapedText.show(zone));
            }
            if (!byHost.computeIfAbsent(parts[0], host -> parts[1]).equals(parts[1])) {
                throw CliException.usage(
                        "--zone: expected one zone for a host, found two for " + EscapedText.show(parts[0]));
            }
        }
        return byHost;
    }

    /** The check with these zones. Hosts that no view has are reported: a typing error would hide a finding. */
    public ClusterCheck applyTo(ClusterCheck check, DumpViews dumps, Terminal terminal) {
        Set<String> unknown = byHost().keySet();
        dumps.dumps().values().stream()
                .takeWhile(dump -> !unknown.isEmpty())
                .flatMap(dump -> dump.view().stream())
                .flatMap(view -> view.nodes().stream())
                .forEach(node -> {
                    unknown.remove(node.host());
                    unknown.remove(node.hostname());
                });
        unknown.forEach(host -> terminal.complain("--zone: no node has the host " + EscapedText.show(host)
                + " (expected: an IP address or hostname of the dump, without port)"));
        return check.withZones(byHost());
    }
}
