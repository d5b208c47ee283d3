package io.clusterwire.cli.resp;

import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespAttributed;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;

/**
 * Writes a reply as JSON: an object with {@code type}, and {@code text} (escaped if necessary) or {@code value}; aggregates
 * have {@code elements} or, for maps, {@code entries} of two each. Attributes enclose the value that they describe: {@code attributes} and
 * {@code value}. Without recursion.
 */
final class RespJson {
    private final JsonGenerator json;
    private final Deque<Open> open = new ArrayDeque<>();

    private RespJson(JsonGenerator json) {
        this.json = json;
    }

    private static final class Open {
        final List<? extends RespValue> parts;
        final boolean pairs;
        final boolean attributed;
        int next;

        Open(List<? extends RespValue> parts, boolean pairs, boolean attributed) {
            this.parts = parts;
            this.pairs = pairs;
            this.attributed = attributed;
        }
    }

    static void write(RespValue value, JsonGenerator json) {
        RespJson writer = new RespJson(json);
        writer.begin(value);
        while (!writer.open.isEmpty()) {
            writer.step(writer.open.element());
        }
    }

    private void step(Open here) {
        int place = here.next++;
        if (here.pairs && place > 0 && place % 2 == 0) {
            json.writeEndArray();
        }
        if (place == here.parts.size()) {
            if (!here.attributed) {
                json.writeEndArray();
            }
            json.writeEndObject();
            open.pop();
            return;
        }
        if (here.pairs && place % 2 == 0) {
            json.writeStartArray();
        }
        if (here.attributed && place == here.parts.size() - 1) {
            json.writeEndArray();
            json.writeName("value");
        }
        begin(here.parts.get(place));
    }

    private void begin(RespValue value) {
        json.writeStartObject();
        switch (value) {
            case RespAttributed _ -> {
                json.writeArrayPropertyStart("attributes");
                List<RespValue> parts = new ArrayList<>(value.attributes());
                parts.add(value.bare());
                open.push(new Open(parts, false, true));
            }
            case RespAggregate aggregate -> {
                type(aggregate);
                if (aggregate.isStreamed()) {
                    json.writeBooleanProperty("streamed", true);
                }
                json.writeArrayPropertyStart(aggregate.isPairs() ? "entries" : "elements");
                open.push(new Open(aggregate.children(), aggregate.isPairs(), false));
            }
            case RespText text -> {
                type(text);
                text(text);
                json.writeEndObject();
            }
            case RespScalar scalar -> {
                type(scalar);
                scalar(scalar);
                json.writeEndObject();
            }
        }
    }

    private void type(RespValue value) {
        json.writeStringProperty(
                "type", value.type().name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    private void text(RespText text) {
        switch (text.type()) {
            case BIG_NUMBER -> {
                // The digits are canonical already, and converting them takes quadratic time.
                json.writeName("value");
                json.writeNumber(text.text());
            }
            case VERBATIM_STRING -> {
                json.writeStringProperty("format", text.format());
                json.writeStringProperty("text", EscapedText.show(text.toByteArray()));
            }
            default -> {
                if (text.isStreamed()) {
                    json.writeBooleanProperty("streamed", true);
                }
                json.writeStringProperty("text", EscapedText.show(text.toByteArray()));
            }
        }
    }

    private void scalar(RespScalar scalar) {
        switch (scalar.type()) {
            case INTEGER -> json.writeNumberProperty("value", scalar.longValue());
            case BOOLEAN -> json.writeBooleanProperty("value", scalar.booleanValue());
            case DOUBLE -> {
                String text = scalar.toString().substring(1);
                json.writeName("value");
                if (Double.isFinite(scalar.doubleValue())) {
                    json.writeNumber(text);
                } else {
                    json.writeString(text);
                }
            }
            default -> json.writeNullProperty("value");
        }
    }
}
