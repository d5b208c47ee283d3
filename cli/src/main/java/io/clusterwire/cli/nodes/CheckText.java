package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Paragraph;
import io.clusterwire.cli.console.Style;
import io.clusterwire.cli.console.Style.Tone;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A report for people: the state in the first line, then the findings by code, each code with its advice and its commands.
 *
 * <pre>
 * down: 5461 of 16384 slots are not served.
 *
 * error failed-primary
 *   Primary 192.0.2.11:6379 (dd40a5e9) has failed and owns slots 0-5460 (5461), which are not served.
 *   Start the primary, or promote a healthy replica.
 *
 *     # Stop if this node is a primary, …
 *     redis-cli -h 192.0.2.14 -p 6379 CLUSTER NODES
 *     # If master_link_status is up, …
 *     redis-cli -h 192.0.2.14 -p 6379 INFO replication
 *     # If this lists no keys, stop: …
 *     redis-cli -h 192.0.2.14 -p 6379 INFO keyspace
 *     # data-loss. Only if …
 *     redis-cli -h 192.0.2.14 -p 6379 CLUSTER FAILOVER FORCE
 * </pre>
 */
final class CheckText {
    /** Number of findings printed for each code; further ones are only counted. */
    private static final int SHOWN_OF_A_CODE = 4;

    private static final int SHOWN_COMMANDS = 24;
    private static final int LONGEST_COMMAND = 4000;
    private static final int SHOWN_NAMES = 6;

    private final CheckReport report;
    private final Headline headline;
    private final Terminal terminal;
    private final Style style;
    private final Paragraph paragraph;

    /** The views of findings that several views share. */
    private final Map<List<Object>, Set<String>> views = new LinkedHashMap<>();

    private final List<Finding> strays;
    private final Set<RepairStep> printed = new HashSet<>();

    CheckText(CheckReport report, Headline headline, Terminal terminal) {
        this.headline = headline;
        this.strays = report.findings()
                .filter(finding -> finding.code().equals(Finding.STRAY_NODE))
                .toList();
        this.report = report;
        this.terminal = terminal;
        this.style = new Style(terminal.colour());
        this.paragraph = new Paragraph(terminal);
    }

    void print() {
        terminal.out().line(state());
        Map<String, List<Finding>> byCode = new LinkedHashMap<>();
        Set<NodeId> down = new HashSet<>();
        // A stray node is one incident: it comes first, and explains the warnings about its former id.
        Set<Object> formerIds = new HashSet<>();
        strays.forEach(stray -> formerIds.add(stray.details().get(Finding.DETAIL_FORMER_ID)));
        Set<NodeId> lost = new HashSet<>();
        SlotSet.Builder unserved = SlotSet.builder();
        report.findings().filter(CheckText::isOutage).forEach(finding -> {
            lost.addAll(finding.nodes());
            unserved.addAll(finding.slots());
        });
        SlotSet lostSlots = unserved.build();
        report.findings()
                .filter(finding -> !followsFrom(finding, lost, lostSlots))
                .filter(finding -> finding.severity() == Severity.ERROR
                        || finding.nodes().size() != 1
                        || !formerIds.contains(finding.nodes().get(0)))
                .sorted(Comparator.comparing(
                                (Finding finding) -> !finding.code().equals(Finding.STRAY_NODE))
                        .thenComparing(Finding::severity))
                .forEach(finding -> {
                    if (Set.of(Finding.FAILED_PRIMARY, Finding.FAILED_MEMBER, Finding.SUSPECTED)
                            .contains(finding.code())) {
                        down.addAll(finding.nodes());
                    }
                    if (isNew(finding)
                            && !(finding.code().equals(Finding.LINK_DOWN) && down.containsAll(finding.nodes()))) {
                        byCode.computeIfAbsent(
                                        finding.severity() + finding.code() + finding.advice(),
                                        key -> new ArrayList<>())
                                .add(finding);
                    }
                });
        byCode.values().forEach(this::print);
    }

    private static boolean isOutage(Finding finding) {
        return finding.code().equals(Finding.FAILED_PRIMARY) || finding.code().equals(Finding.QUORUM_LOST);
    }

    /** A node that joins during an outage has never heard the failed primaries, and lists them without slots. */
    private static boolean followsFrom(Finding finding, Set<NodeId> lost, SlotSet lostSlots) {
        return finding.repair().isEmpty()
                && switch (finding.code()) {
                    case Finding.UNCOVERED_SLOTS ->
                        finding.details().containsKey(Finding.DETAIL_VIEW)
                                && !finding.slots().isEmpty()
                                && lostSlots.containsAll(finding.slots());
                    case Finding.SLOT_OWNER_DIFFERS, Finding.EPOCH_DIFFERS, Finding.FAILED_MEMBER ->
                        !finding.nodes().isEmpty() && lost.containsAll(finding.nodes());
                    default -> false;
                };
    }

    /** Remembers in which view the finding is; returns whether it is in the first one. */
    private boolean isNew(Finding finding) {
        boolean first = !views.containsKey(key(finding));
        Set<String> names = views.computeIfAbsent(key(finding), key -> new LinkedHashSet<>());
        Object view = finding.details().get(Finding.DETAIL_VIEW);
        if (view != null) {
            names.add(view.toString());
        }
        return first;
    }

    private static List<Object> key(Finding finding) {
        return List.of(finding.severity(), finding.code(), finding.slots(), finding.message());
    }

    /** The first line. */
    private String state() {
        Tone tone = switch (report.state()) {
            case DOWN -> Tone.BAD;
            case DEGRADED, UNKNOWN -> Tone.DOUBTFUL;
            case OK -> Tone.GOOD;
        };
        boolean quiet =
                report.state() == State.OK && report.findings().findAny().isEmpty();
        return style.paint(tone, headline.state()) + ": " + headline.meaning()
                + (quiet ? ", no problem found" : "")
                + (report.views() > 1 ? " (" + Counted.of(report.views(), "view") + ")" : "") + ".";
    }

    private void print(List<Finding> alike) {
        Finding one = alike.get(0);
        String head = one.severity().name().toLowerCase(Locale.ROOT) + " " + one.code();
        Tone tone = one.severity() == Severity.ERROR ? Tone.ERROR : Tone.WARNING;
        // There is one finding for each check that was not made, and there are few checks.
        int shown = one.code().equals(ProbeCheck.NOT_CHECKED) ? alike.size() : Math.min(SHOWN_OF_A_CODE, alike.size());
        terminal.out().line("").line(one.severity() == Severity.INFO ? head : style.paint(tone, head));
        for (Finding finding : alike.subList(0, shown)) {
            Set<String> names = views.getOrDefault(key(finding), Set.of());
            boolean everywhere = names.isEmpty()
                    || names.size() == report.views() - strays.size()
                    || Set.of(Finding.NOT_SERVING, Finding.STRANDED_KEYS, Finding.WRITES_REFUSED)
                            .contains(finding.code())
                    || finding.details().containsKey(Finding.DETAIL_PLACE);
            paragraph.print(2, finding.message() + (everywhere ? "" : " [" + someOf(names) + "]"));
        }
        if (alike.size() > shown) {
            Set<String> nodes = new LinkedHashSet<>();
            alike.subList(SHOWN_OF_A_CODE, alike.size())
                    .forEach(finding -> finding.nodes().stream()
                            .limit(1)
                            .map(NodeNames::shortened)
                            .forEach(nodes::add));
            String which = nodes.isEmpty() ? "" : ": " + someOf(nodes);
            if (one.code().startsWith(Finding.OPEN_SLOT)) {
                SlotSet slots =
                        alike.stream().skip(SHOWN_OF_A_CODE).map(Finding::slots).reduce(SlotSet.EMPTY, SlotSet::union);
                which = slots.isEmpty() ? which : (slots.size() == 1 ? ": slot " : ": slots ") + NodeNames.slots(slots);
            }
            paragraph.print(2, "And " + (alike.size() - SHOWN_OF_A_CODE) + " more" + which + ".");
        }
        paragraph.print(2, one.advice());
        printCommands(alike.stream()
                .flatMap(finding -> finding.repair().stream())
                .filter(printed::add)
                .toList());
    }

    private void printCommands(List<RepairStep> steps) {
        if (steps.isEmpty()) {
            return;
        }
        terminal.out().line("");
        String before = "";
        List<RepairStep> shown = steps.stream()
                .limit(SHOWN_COMMANDS)
                .takeWhile(step -> step.command().length() <= LONGEST_COMMAND)
                .toList();
        for (RepairStep step : shown) {
            String risk = step.risk() == RepairStep.Risk.NONE ? "" : step.risk() + ". ";
            if (!before.equals(risk + step.note())) {
                paragraph.print("    # ", risk + step.note());
            }
            before = risk + step.note();
            terminal.out().line("    " + style.paint(Tone.STRONG, EscapedText.harmless(step.command())));
        }
        if (steps.size() > shown.size()) {
            paragraph.print("    # ", (steps.size() - shown.size()) + " more commands: see --repair");
        }
    }

    private static String someOf(Set<String> names) {
        String first = names.stream().limit(SHOWN_NAMES).collect(Collectors.joining(", "));
        return names.size() > SHOWN_NAMES ? first + " and " + (names.size() - SHOWN_NAMES) + " more" : first;
    }
}
