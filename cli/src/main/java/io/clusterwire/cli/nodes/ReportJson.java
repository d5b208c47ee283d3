package io.clusterwire.cli.nodes;

import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.slot.NodeId;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Writes a report as one JSON object. */
final class ReportJson {
    private ReportJson() {}

    static void write(CheckReport report, List<DumpViews.Flaw> problems, JsonGenerator json) {
        json.writeStartObject();
        json.writeObjectPropertyStart("summary");
        json.writeStringProperty("state", report.state().name().toLowerCase(Locale.ROOT));
        json.writeName("slotsNotServed");
        if (report.slotsNotServed().isPresent()) {
            json.writeNumber(report.slotsNotServed().getAsInt());
        } else {
            json.writeNull();
        }
        json.writeNumberProperty("views", report.views());
        json.writeEndObject();
        findings("checks", report.checks(), json);
        findings("viewChecks", report.viewChecks(), json);
        problems(problems, json);
        json.writeEndObject();
    }

    private static void findings(String name, List<Finding> findings, JsonGenerator json) {
        json.writeArrayPropertyStart(name);
        for (Finding finding : findings) {
            json.writeStartObject();
            json.writeStringProperty("code", finding.code());
            json.writeStringProperty("severity", finding.severity().name().toLowerCase(Locale.ROOT));
            json.writeName("nodes");
            value(finding.nodes(), json);
            json.writeStringProperty("slots", finding.slots().toString(","));
            json.writeStringProperty("message", (finding.message() + " " + finding.advice()).strip());
            json.writeName("details");
            value(finding.details(), json);
            json.writeArrayPropertyStart("repair");
            for (RepairStep step : finding.repair()) {
                json.writeStartObject();
                json.writeStringProperty("risk", step.risk().toString());
                json.writeStringProperty("note", step.note());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void problems(List<DumpViews.Flaw> flaws, JsonGenerator json) {
        json.writeArrayPropertyStart("problems");
        for (DumpViews.Flaw flaw : flaws) {
            json.writeStartObject();
            json.writeStringProperty("view", flaw.view());
            DumpJson.problemFields(json, flaw.problem());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void value(@Nullable Object value, JsonGenerator json) {
        if (value == null) {
            json.writeNull();
        } else if (value instanceof Long number) {
            json.writeNumber(new BigInteger(Long.toUnsignedString(number)));
        } else if (value instanceof Integer number) {
            json.writeNumber(number);
        } else if (value instanceof String || value instanceof NodeId) {
            json.writeString(value.toString());
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object each : list) {
                value(each, json);
            }
            json.writeEndArray();
        } else if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> each : map.entrySet()) {
                json.writeName(String.valueOf(each.getKey()));
                value(each.getValue(), json);
            }
            json.writeEndObject();
        } else {
            throw new IllegalStateException("detail of " + value.getClass());
        }
    }
}
