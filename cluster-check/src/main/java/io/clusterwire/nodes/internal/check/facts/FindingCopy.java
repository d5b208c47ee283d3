package io.clusterwire.nodes.internal.check.facts;

import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.nodes.check.Finding.Severity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Copies a finding with one change. */
public final class FindingCopy {
    private FindingCopy() {}

    public static Finding withDetail(Finding finding, String name, Object value) {
        Map<String, @Nullable Object> more = new LinkedHashMap<>(finding.details());
        more.put(name, value);
        return copy(finding, finding.severity(), more, finding.repair());
    }

    public static Finding withoutDetail(Finding finding, String name) {
        Map<String, @Nullable Object> fewer = new LinkedHashMap<>(finding.details());
        fewer.remove(name);
        return copy(finding, finding.severity(), fewer, finding.repair());
    }

    static Finding asWarning(Finding finding) {
        return copy(finding, Severity.WARNING, finding.details(), finding.repair());
    }

    public static Finding withRepair(Finding finding, List<RepairStep> steps) {
        return steps.isEmpty() ? finding : copy(finding, finding.severity(), finding.details(), steps);
    }

    private static Finding copy(
            Finding of, Severity severity, Map<String, @Nullable Object> details, List<RepairStep> repair) {
        return new Finding(of.code(), severity, of.nodes(), of.slots(), of.message(), details, repair);
    }
}
