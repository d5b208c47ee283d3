package io.clusterwire.cli.slot;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Format;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import io.clusterwire.cli.nodes.DumpJson;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.reply.Redirect;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code clusterwire redirect}: prints the targets of MOVED, ASK and REDIRECT errors. */
@Command(
        name = "redirect",
        description =
                "Prints the targets of MOVED, ASK and REDIRECT errors, given as sent or as redis-cli prints them.",
        footer = {"", "Example: clusterwire redirect 'MOVED 3999 192.0.2.1:6381'"},
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
public final class RedirectCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            paramLabel = "LINE",
            arity = "0..*",
            description = "Error lines (default: the lines of standard input).")
    private @Nullable List<String> lines;

    @Option(names = "--escaped", description = "Lines are escaped text, \"MOVED 0 \\x61:1\".")
    private boolean escaped;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "One of: ${COMPLETION-CANDIDATES} (default: text).")
    private Format format = Format.text;

    private int status = ExitStatus.OK;

    /** A command that talks to {@code terminal}. */
    public RedirectCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (lines != null) {
            for (int i = 0; i < lines.size(); i++) {
                explain("argument " + (i + 1), lines.get(i).getBytes(StandardCharsets.UTF_8));
            }
            return status;
        }
        try (InputStream in = Input.open(Input.STANDARD_INPUT, terminal)) {
            KeyLines input = new KeyLines(in, false, escaped);
            input.forEach(
                    (bytes, from, to) -> explain("-: line " + input.count(), Arrays.copyOfRange(bytes, from, to)));
        } catch (IOException e) {
            throw Input.unreadable(Input.STANDARD_INPUT, e);
        }
        return status;
    }

    /** Explains one line, or reports it as malformed. The next line is read in both cases. */
    private void explain(String where, byte[] line) {
        try {
            explain(escaped ? EscapedText.parse(trimmed(line)) : line);
        } catch (CliException e) {
            terminal.out().flush();
            terminal.complain(where + ": " + e.complaint());
            status = ExitStatus.gravest(status, e.status());
        }
    }

    private void explain(byte[] bytes) {
        try {
            show(bytes, PrintedRedirect.parse(bytes));
        } catch (TopologyException e) {
            status = ExitStatus.gravest(status, ExitStatus.FINDINGS);
            if (format == Format.json) {
                json("malformed", null);
            } else {
                terminal.out()
                        .line("malformed: " + EscapedText.quote(bytes) + " (expected: "
                                + e.problem().expected() + ")");
            }
        }
    }

    /** Removes the CR of a line end. Escaped text has none. */
    private static String trimmed(byte[] line) {
        return new String(line, StandardCharsets.UTF_8).stripTrailing();
    }

    private void show(byte[] line, Optional<PrintedRedirect> found) {
        Redirect redirect = found.map(PrintedRedirect::redirect).orElse(null);
        boolean followed = found.filter(PrintedRedirect::followed).isPresent();
        String result = redirect == null ? "none" : redirect.kind().name().toLowerCase(Locale.ROOT);
        if (format == Format.json) {
            json(followed ? "followed" : result, redirect);
        } else if (redirect == null) {
            terminal.out().line("no redirection: " + EscapedText.quote(line));
        } else {
            terminal.out().line(sentence(redirect, followed));
        }
    }

    private static String sentence(Redirect redirect, boolean followed) {
        String where = where(redirect.target());
        if (followed) {
            return "followed: redis-cli went on with slot " + redirect.slot() + " at " + where;
        }
        return switch (redirect.kind()) {
            case MOVED -> "moved: slot " + redirect.slot() + " belongs to " + where + " from now on";
            case ASK -> "ask: send this one command for slot " + redirect.slot() + ", after ASKING, to " + where;
            default -> "redirect: the primary is " + where;
        };
    }

    private static String where(Endpoint target) {
        String host = switch (target.kind()) {
            case ADDRESS -> host(target);
            case SAME_HOST -> "the host that was asked";
            case UNKNOWN -> "a node whose host is not known";
        };
        return target.port() == 0 ? host + ", which has no port of this kind" : host + ", port " + target.port();
    }

    /** Prints a host, which has one character for each byte. */
    private static @Nullable String host(Endpoint target) {
        String host = target.host();
        if (host == null) {
            return null;
        }
        boolean printable = host.chars().allMatch(c -> c > 0x20 && c < 0x7f) && !host.startsWith("\"");
        return printable ? host : EscapedText.quote(host.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void json(String result, @Nullable Redirect redirect) {
        terminal.out().json(json -> {
            json.writeStartObject();
            json.writeStringProperty("result", result);
            json.writeName("slot");
            if (redirect == null || redirect.slot() < 0) {
                json.writeNull();
            } else {
                json.writeNumber(redirect.slot());
            }
            json.writeStringProperty("host", redirect == null ? null : host(redirect.target()));
            json.writeStringProperty("hostKind", redirect == null ? null : DumpJson.kind(redirect.target()));
            json.writeName("port");
            if (redirect == null) {
                json.writeNull();
            } else {
                json.writeNumber(redirect.target().port());
            }
            json.writeEndObject();
        });
    }
}
