package io.clusterwire.cli.resp;

import com.fasterxml.jackson.core.JsonGenerator;
import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Output;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the commands of a capture with their replies, and at the end the redirections. */
final class ExchangeOutput {
    private static final Pattern PLAIN_WORD = Pattern.compile("[!#-~]+");

    private final Output out;
    private final RespCommand.Format format;
    private final boolean showSecrets;
    private final Redirections redirections = new Redirections();
    private boolean printed;
    private long commands;
    private long unanswered;

    ExchangeOutput(Output out, RespCommand.Format format, boolean showSecrets) {
        this.out = out;
        this.format = format;
        this.showSecrets = showSecrets;
    }

    /** Prints a reply; {@code flow} is from the client, and {@code command} is null if it was not captured. */
    void reply(Flow flow, @Nullable Message command, Message reply) {
        redirections.count(flow.to(), reply);
        Message known = command == null || command.words().isEmpty() ? null : command;
        print(reply.stamp(), flow, known, showSecrets ? reply : Passwords.inReply(known, reply));
    }

    void unanswered(Flow flow, Message command) {
        if (!command.words().isEmpty()) {
            unanswered++;
            print(command.stamp(), flow, command, null);
        }
    }

    /** Prints a message that is not a reply; {@code flow} is from the server. */
    void push(Flow flow, Message push) {
        if (format == RespCommand.Format.json) {
            json(push.stamp(), flow, json -> write(json, "push", push));
        } else {
            line(push.stamp(), flow, "-", "(push)", push);
        }
    }

    private void print(Stamp stamp, Flow flow, @Nullable Message clear, @Nullable Message reply) {
        commands += clear == null ? 0 : 1;
        Message command = clear == null || showSecrets ? clear : Passwords.inCommand(clear);
        Long micros = command == null || reply == null ? null : reply.stamp().since(command.stamp()) / 1000;
        if (format != RespCommand.Format.json) {
            line(
                    stamp,
                    flow,
                    micros == null ? "-" : BigDecimal.valueOf(micros, 3) + " ms",
                    command == null ? "(command not captured)" : words(command),
                    reply);
            return;
        }
        json(stamp, flow, json -> {
            writeCommand(json, command);
            write(json, "reply", reply);
            if (micros != null) {
                json.writeNumberField("micros", micros);
            }
        });
    }

    private void line(Stamp stamp, Flow flow, String duration, String command, @Nullable Message reply) {
        printed = true;
        out.text(stamp + "  " + flow + " ".repeat(Math.max(2, 12 - duration.length())) + duration + "  ")
                .text(command);
        if (reply == null) {
            out.line("  =>  (no reply captured)");
        } else if (!reply.whole()) {
            out.line("  =>  " + words(reply).strip());
        } else if (format == RespCommand.Format.tree) {
            out.line("").text(RespTree.of(reply.value()));
        } else {
            out.text("  =>  ").line(reply.value().toString());
        }
    }

    private static String words(Message message) {
        return message.words().stream()
                .map(word -> PLAIN_WORD.matcher(word.text()).matches()
                        ? word.text()
                        : EscapedText.quote(((RespText) word).toByteArray()))
                .collect(Collectors.joining(" ", "", message.whole() ? "" : " (incomplete)"));
    }

    private void json(Stamp stamp, Flow flow, Output.JsonWriter members) {
        out.json(json -> {
            json.writeStartObject();
            stamp.write(json);
            flow.write(json);
            members.write(json);
            json.writeEndObject();
        });
    }

    private static void writeCommand(JsonGenerator json, @Nullable Message command) throws IOException {
        if (command == null) {
            json.writeNullField("command");
            return;
        }
        json.writeArrayFieldStart("command");
        for (RespValue word : command.words()) {
            json.writeString(EscapedText.show(((RespText) word).toByteArray()));
        }
        json.writeEndArray();
        if (!command.whole()) {
            json.writeBooleanField("commandIncomplete", true);
        }
    }

    private static void write(JsonGenerator json, String name, @Nullable Message message) throws IOException {
        json.writeFieldName(name);
        if (message != null && message.whole()) {
            RespJson.write(message.value(), json);
            return;
        }
        json.writeNull();
        if (message != null) {
            json.writeBooleanField(name + "Incomplete", true);
        }
    }

    void finish() {
        if (format == RespCommand.Format.json) {
            redirections.printJson(out);
        } else if (printed) {
            out.line("").text(Counted.of(commands, "command") + ", " + unanswered + " without a reply; ");
            redirections.printText(out);
        }
    }
}
