package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.DumpReader;
import io.clusterwire.nodes.dump.Observation;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The DUMP arguments of the {@code nodes} commands, and the option that replaces them with a sample. */
final class DumpInputs {
    private static final String SAMPLE = "sample-dump.txt";

    /** The values of {@code --input}. */
    enum Command {
        NODES("nodes"),
        NODES_CONF("nodes.conf"),
        SLOTS("slots"),
        SHARDS("shards"),
        LINKS("links"),
        INFO("info");

        private final String word;

        Command(String word) {
            this.word = word;
        }

        @Override
        public String toString() {
            return word;
        }
    }

    @Parameters(
            paramLabel = "DUMP",
            arity = "0..*",
            description =
                    "Files or folders with the output of a cluster; gzip is unpacked (default and -: standard input).")
    private List<String> names = List.of();

    @Option(
            names = "--input",
            paramLabel = "WHAT",
            converter = CommandConverter.class,
            description = "The content: nodes, nodes.conf, slots, shards, links or info (default: detected).")
    private @Nullable Command command;

    @Option(
            names = "--sample",
            description = "Use the bundled sample, the collected dump of a cluster with errors, instead of a DUMP.")
    private boolean sample;

    boolean isSample() {
        return sample;
    }

    /** The arguments that read the inputs in the same way again. */
    List<String> options() {
        return command == null ? List.of() : List.of("--input", command.toString());
    }

    /** The files for which an input stands. */
    List<String> files(String name) {
        return sample ? List.of(name) : DumpFiles.of(name);
    }

    /**
     * The names of the inputs.
     *
     * @throws CliException if standard input would be read from a terminal
     */
    List<String> names(Terminal terminal) {
        if (sample && !names.isEmpty()) {
            throw CliException.usage("--sample: expected no DUMP, found " + EscapedText.show(names.get(0)));
        }
        if (sample) {
            return List.of(SAMPLE);
        }
        if (names.isEmpty() && terminal.interactive()) {
            throw CliException.usage(
                    "no DUMP given: pipe the output of CLUSTER NODES into this command, name a file, or try --sample");
        }
        return names.isEmpty() ? List.of(Input.STANDARD_INPUT) : names;
    }

    /**
     * Reads every listing that the file called {@code name} contains, sharing memory with a {@code similar} view.
     *
     * @throws CliException if there is no such file, or nothing in it can be read
     */
    List<Observation> read(String name, @Nullable ClusterView similar, Terminal terminal) {
        String source = command == null ? null : command.toString();
        List<Observation> parts;
        try (InputStream file = sample ? sample() : Input.open(name, terminal);
                InputStream in = DumpFiles.unpacked(file)) {
            DumpFiles.checkSize(name, terminal);
            parts = DumpReader.observe(in, source, similar);
        } catch (TopologyException e) {
            throw refusal(name, e.problem());
        } catch (EOFException e) {
            throw CliException.endsEarly(
                    EscapedText.show(name) + ": the gzip data is incomplete (copy the file again)");
        } catch (IOException e) {
            throw Input.unreadable(name, e);
        } catch (OutOfMemoryError e) {
            throw CliException.unreadable(
                    EscapedText.show(name) + ": too large to be read in this much memory (give java more with -Xmx)");
        }
        if (source == null && parts.stream().map(Observation::dump).anyMatch(DumpInputs::isGuess)) {
            terminal.complain(EscapedText.show(name)
                    + ": read as CLUSTER SLOTS, which redis-cli prints into files without nesting; --input"
                    + " sets the content");
        }
        return parts;
    }

    /** Elements without nesting and without node ids, as before 3.2, could be another reply. */
    private static boolean isGuess(Dump dump) {
        return (dump.form().startsWith("raw") || dump.form().equals("csv"))
                && dump.content() instanceof Dump.Slots slots
                && slots.entries().stream()
                        .allMatch(entry -> entry.nodes().get(0).id() == null);
    }

    private static CliException refusal(String name, Problem problem) {
        String complaint = EscapedText.show(name) + ": " + EscapedText.readable(problem.message())
                + (problem.code().equals(Problem.TOO_LARGE) ? "" : DumpViews.WHAT_TO_COLLECT);
        return problem.code().equals(Dump.ENDS_EARLY)
                ? CliException.endsEarly(complaint)
                : CliException.unreadable(complaint);
    }

    private static InputStream sample() {
        return Objects.requireNonNull(
                DumpInputs.class.getResourceAsStream(SAMPLE), SAMPLE + " is missing from the jar");
    }

    /** Takes the words of {@link Command}. */
    static final class CommandConverter implements picocli.CommandLine.ITypeConverter<Command> {
        @Override
        public Command convert(String value) {
            for (Command each : Command.values()) {
                if (each.toString().equals(value)) {
                    return each;
                }
            }
            throw new picocli.CommandLine.TypeConversionException(
                    "expected one of nodes, nodes.conf, slots, shards, links, info, found " + EscapedText.show(value));
        }
    }
}
