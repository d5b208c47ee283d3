package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code clusterwire nodes map}: draws the owners of the slots. */
@Command(
        name = "map",
        description = {
            "Draws the 16384 slots as a grid of 128 by 128, with legend and findings.",
            "FILE ends in .svg (a picture) or .html (a page without scripts or external files)."
        },
        footer = {"", "Example: clusterwire nodes map --sample -o slots.html"},
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
final class NodesMapCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private DumpInputs inputs;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            required = true,
            description = "The file to write.")
    private String output;

    NodesMapCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        String ending = output.toLowerCase(Locale.ROOT);
        boolean html = ending.endsWith(".html") || ending.endsWith(".htm");
        if (!html && !ending.endsWith(".svg")) {
            throw CliException.usage(
                    "-o: expected a file that ends in .svg or .html, found " + EscapedText.show(output));
        }
        DumpViews dumps = DumpViews.read(inputs, terminal);
        if (dumps.status() != ExitStatus.OK) {
            return dumps.status();
        }
        ViewChoice choice = dumps.chooseOfOneCluster();
        dumps.complain(terminal);
        SlotMap map = new SlotMap(choice.name(), choice.view(), Verdict.of(dumps.observations()));
        write(html ? SlotMapHtml.of(map) : SlotMapSvg.of(map));
        return dumps.isFlawed() ? ExitStatus.FINDINGS : ExitStatus.OK;
    }

    private void write(String text) {
        try {
            Files.write(Path.of(output), text.getBytes(StandardCharsets.UTF_8));
        } catch (InvalidPathException e) {
            throw CliException.usage("-o: " + EscapedText.show(output) + ": " + Input.UNSPEAKABLE + ")");
        } catch (NoSuchFileException e) {
            throw CliException.unreadable(
                    EscapedText.show(output) + ": cannot be written: no such folder (use a folder that exists)");
        } catch (IOException e) {
            throw CliException.unreadable(EscapedText.show(output) + ": cannot be written: " + Input.reason(e)
                    + " (use a folder that exists and is writable)");
        }
    }
}
