package io.clusterwire.cli.nodes;

import com.fasterxml.jackson.core.JsonGenerator;
import io.clusterwire.nodes.check.CheckReport;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.RepairStep;
import io.clusterwire.slot.NodeId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a report as one JSON object. */
final class ReportJson {
    private ReportJson() {}

    static void write(CheckReport report, List<DumpViews.Flaw> problems, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeObjectFieldStart("summary");
        json.writeStringField("state", report.state().name().toLowerCase(Locale.ROOT));
        json.writeFieldName("slotsNotServed");
        if (report.slotsNotServed().isPresent()) {
            json.writeNumber(report.slotsNotServed().getAsInt());
        } else {
            json.writeNull();
        }
        json.writeNumberField("views", report.views());
        json.writeEndObject();
        findings("checks", report.checks(), json);
        findings("viewChecks", report.viewChecks(), json);
        problems(problems, json);
        json.writeEndObject();
    }

    private static void findings(String name, List<Finding> findings, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart(name);
        for (Finding finding : findings) {
            json.writeStartObject();
            json.writeStringField("code", finding.code());
            json.writeStringField("severity", finding.severity().name().toLowerCase(Locale.ROOT));
            json.writeFieldName("nodes");
            value(finding.nodes(), json);
            json.writeStringField("slots", finding.slots().toString(","));
            json.writeStringField("message", (finding.message() + " " + finding.advice()).strip());
            json.writeFieldName("details");
            value(finding.details(), json);
            json.writeArrayFieldStart("repair");
            for (RepairStep step : finding.repair()) {
                json.writeStartObject();
                json.writeStringField("risk", step.risk().toString());
                json.writeStringField("note", step.note());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void problems(List<DumpViews.Flaw> flaws, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("problems");
        for (DumpViews.Flaw flaw : flaws) {
            json.writeStartObject();
            json.writeStringField("view", flaw.view());
            DumpJson.problemFields(json, flaw.problem());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void value(@Nullable Object value, JsonGenerator json) throws IOException {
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
                json.writeFieldName(String.valueOf(each.getKey()));
                value(each.getValue(), json);
            }
            json.writeEndObject();
        } else {
            throw new IllegalStateException("detail of " + value.getClass());
        }
    }
}
