package io.clusterwire.cli.resp;

import io.clusterwire.cli.capture.Flow;
import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Output;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.math.BigDecimal;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Prints the commands of a capture with their replies, and at the end the redirections. */
final class ExchangeOutput {
    private static final Pattern PLAIN_WORD = Pattern.compile("[!#-~]+");

    private final RespOutput target;
    private final Output out;
    private final RespCommand.Format format;
    /** Null if secrets are shown. */
    private final @Nullable Passwords passwords;

    private final Redirections redirections = new Redirections();
    private boolean printed;
    private long commands;
    private long unanswered;

    ExchangeOutput(RespOutput target, RespCommand.Format format, @Nullable Passwords passwords) {
        this.target = target;
        this.out = target.text();
        this.format = format;
        this.passwords = passwords;
    }

    /**
     * Prints a reply.
     *
     * @param flow the direction from the client
     * @param command null or without words if it is unknown
     * @param uncertain whether the reply can be that of another command
     * @param queued see {@link Passwords#inReply}
     */
    void reply(Flow flow, @Nullable Message command, Message reply, boolean uncertain, Map<Integer, Message> queued) {
        redirections.count(flow.to(), reply);
        Message known = command == null || command.words().isEmpty() ? null : command;
        Message shown = passwords == null ? reply : passwords.inReply(known, reply, queued);
        if (passwords != null && uncertain) {
            shown = passwords.inReply(null, shown, Map.of());
        }
        print(reply.stamp(), flow, command, shown, uncertain);
    }

    void unanswered(Flow flow, Message command) {
        if (!command.words().isEmpty()) {
            unanswered++;
            print(command.stamp(), flow, command, null, false);
        }
    }

    /** Whether the result of a command has to be masked. */
    boolean hasSecret(Message command) {
        return passwords != null && passwords.concerns(command);
    }

    /** Prints a message that is not a reply; {@code flow} is from the server. */
    void push(Flow flow, Message clear) {
        Message push = passwords == null ? clear : passwords.inPush(clear);
        if (format == RespCommand.Format.json) {
            json(push.stamp(), flow, json -> write(json, "push", push));
        } else {
            line(push.stamp(), flow, "-", "(push)", push);
        }
    }

    private void print(Stamp stamp, Flow flow, @Nullable Message clear, @Nullable Message reply, boolean uncertain) {
        boolean malformed = clear != null && clear.words().isEmpty() && clear.whole();
        Message command = clear == null || clear.words().isEmpty()
                ? null
                : passwords == null ? clear : passwords.inCommand(clear);
        commands += command == null ? 0 : 1;
        Long micros = command == null || reply == null ? null : reply.stamp().since(command.stamp()) / 1000;
        if (format != RespCommand.Format.json) {
            line(
                    stamp,
                    flow,
                    micros == null ? "-" : (uncertain ? "? " : "") + BigDecimal.valueOf(micros, 3) + " ms",
                    command != null ? words(command) : malformed ? "(malformed command)" : "(command not captured)",
                    reply);
            return;
        }
        json(stamp, flow, json -> {
            writeCommand(json, command);
            if (malformed) {
                json.writeBooleanProperty("commandMalformed", true);
            }
            write(json, "reply", reply);
            if (micros != null) {
                json.writeNumberProperty("micros", micros);
            }
            if (uncertain) {
                json.writeBooleanProperty("uncertain", true);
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
        target.json(json -> {
            json.writeStartObject();
            stamp.write(json);
            flow.write(json);
            members.write(json);
            json.writeEndObject();
        });
    }

    private static void writeCommand(JsonGenerator json, @Nullable Message command) {
        if (command == null) {
            json.writeNullProperty("command");
            return;
        }
        json.writeArrayPropertyStart("command");
        for (RespValue word : command.words()) {
            json.writeString(EscapedText.show(((RespText) word).toByteArray()));
        }
        json.writeEndArray();
        if (!command.whole()) {
            json.writeBooleanProperty("commandIncomplete", true);
        }
    }

    private static void write(JsonGenerator json, String name, @Nullable Message message) {
        json.writeName(name);
        if (message != null && message.whole()) {
            RespJson.write(message.value(), json);
            return;
        }
        json.writeNull();
        if (message != null) {
            json.writeBooleanProperty(name + "Incomplete", true);
        }
    }

    void finish() {
        if (format == RespCommand.Format.json) {
            redirections.printJson(target);
        } else if (printed) {
            out.line("").text(Counted.of(commands, "command") + ", " + unanswered + " without a reply; ");
            redirections.printText(out);
        }
    }
}
