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
import io.clusterwire.slot.SlotSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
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
    private final ReportOutline outline;

    CheckText(CheckReport report, Headline headline, Terminal terminal) {
        this.headline = headline;
        this.outline = new ReportOutline(report);
        this.report = report;
        this.terminal = terminal;
        this.style = new Style(terminal.colour());
        this.paragraph = new Paragraph(terminal);
    }

    void print() {
        terminal.out().line(state());
        outline.sections().forEach(this::print);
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

    private void print(ReportOutline.Section section) {
        List<Finding> alike = section.findings();
        Finding one = alike.get(0);
        String head = one.severity().name().toLowerCase(Locale.ROOT) + " " + one.code();
        Tone tone = one.severity() == Severity.ERROR ? Tone.ERROR : Tone.WARNING;
        // There is one finding for each check that was not made, and there are few checks.
        int shown = one.code().equals(ProbeCheck.NOT_CHECKED) ? alike.size() : Math.min(SHOWN_OF_A_CODE, alike.size());
        terminal.out().line("").line(one.severity() == Severity.INFO ? head : style.paint(tone, head));
        for (Finding finding : alike.subList(0, shown)) {
            Set<String> names = outline.viewsOf(finding);
            paragraph.print(2, finding.message() + (names.isEmpty() ? "" : " [" + someOf(names) + "]"));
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
        printCommands(section.steps());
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
