package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.check.CheckReport;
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
import java.util.Map;
import java.util.Set;

/** Selects and orders what the text of a report shows. {@link CheckText} prints it. */
final class ReportOutline {
    /** Findings of one severity, code and advice, and their commands that no earlier section has. */
    record Section(List<Finding> findings, List<RepairStep> steps) {}

    private final CheckReport report;
    private final List<Finding> strays;

    /** The views of findings that several views share. */
    private final Map<List<Object>, Set<String>> views = new LinkedHashMap<>();

    private final List<Section> sections = new ArrayList<>();

    ReportOutline(CheckReport report) {
        this.report = report;
        this.strays = report.findings()
                .filter(finding -> finding.code().equals(Finding.STRAY_NODE))
                .toList();
        Set<RepairStep> listed = new HashSet<>();
        for (List<Finding> alike : select()) {
            List<RepairStep> steps = alike.stream()
                    .flatMap(finding -> finding.repair().stream())
                    .filter(listed::add)
                    .toList();
            sections.add(new Section(alike, steps));
        }
    }

    List<Section> sections() {
        return sections;
    }

    /** The names of the views that have a finding; none if all have it, or if they do not matter. */
    Set<String> viewsOf(Finding finding) {
        Set<String> names = views.getOrDefault(key(finding), Set.of());
        boolean everywhere = names.size() == report.views() - strays.size()
                || Set.of(Finding.NOT_SERVING, Finding.STRANDED_KEYS, Finding.WRITES_REFUSED)
                        .contains(finding.code())
                || finding.details().containsKey(Finding.DETAIL_PLACE);
        return everywhere ? Set.of() : names;
    }

    private List<List<Finding>> select() {
        Map<String, List<Finding>> byCode = new LinkedHashMap<>();
        Set<NodeId> down = new HashSet<>();
        // A stray node is one incident: it comes first, and explains the warnings about its former id.
        Set<Object> formerIds = new HashSet<>();
        strays.forEach(stray -> formerIds.add(stray.details().get(Finding.DETAIL_FORMER_ID)));
        Set<NodeId> lost = new HashSet<>();
        SlotSet.Builder unserved = SlotSet.builder();
        report.findings().filter(ReportOutline::isOutage).forEach(finding -> {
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
        return List.copyOf(byCode.values());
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
}
