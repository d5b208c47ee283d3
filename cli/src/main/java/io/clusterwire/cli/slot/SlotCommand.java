package io.clusterwire.cli.slot;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Format;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Terminal;
import io.clusterwire.cli.console.Version;
import io.clusterwire.cli.nodes.DumpViews;
import io.clusterwire.cli.nodes.ViewChoice;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.slot.HashTag;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotSet;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JsonGenerator;

/** {@code clusterwire slot}: prints the slots of keys, and tags for slots. */
@Command(
        name = "slot",
        description = "Prints the hash slot of each key, or tags for slots.",
        footer = {
            "",
            "Text output: slot TAB crc16 TAB tag TAB key, and with --nodes TAB node id TAB host:port;",
            "with --group slot TAB count [TAB node id TAB host:port] TAB key TAB key ...",
            "Exit status 1 with --group: the keys are in more than one slot.",
            "",
            "Example: clusterwire slot '{user1000}.following' foo"
        },
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
public final class SlotCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "KEY",
            arity = "0..*",
            description =
                    "Keys (default: one key on each line of standard input; an empty line is the empty key). A byte order mark selects UTF-8 or UTF-16, except with -0 and --escaped.")
    private List<String> keys = List.of();

    @Option(names = "-0", description = "Each key on standard input ends with NUL, not with a line end.")
    private boolean nul;

    @Option(
            names = "--escaped",
            description = "Every key is escaped text: in double quotes, \\\\ \\\" \\xHH inside; so is the output.")
    private boolean escaped;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "One of: ${COMPLETION-CANDIDATES} (default: text).")
    private Format format = Format.text;

    @Option(
            names = "--nodes",
            paramLabel = "DUMP",
            description =
                    "Also print the owner of the slot, from CLUSTER NODES, SLOTS or SHARDS output or a nodes.conf.")
    private @Nullable String dump;

    @Option(names = "--group", description = "Group the keys by slot.")
    private boolean group;

    @Option(
            names = "--tag-for",
            paramLabel = "SLOT|FIRST-LAST",
            arity = "1..*",
            description = "Print a shortest hash tag for each of these slots instead.")
    private List<String> tagFor = List.of();

    private @Nullable SlotOwners owners;
    private int status = ExitStatus.OK;

    /** A command that talks to {@code terminal}. */
    public SlotCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (!tagFor.isEmpty()) {
            printTags();
            return ExitStatus.OK;
        }
        if (Input.STANDARD_INPUT.equals(dump) && keys.isEmpty()) {
            throw usage("standard input cannot be both the dump and the keys (give the keys as arguments)");
        }
        if (dump != null) {
            owners = readOwners(dump);
        }
        if (group) {
            List<byte[]> all = new ArrayList<>();
            forEachKey((bytes, from, to) -> all.add(Arrays.copyOfRange(bytes, from, to)));
            printGroups(SlotHash.groupBySlot(all, SlotHash::slot));
        } else {
            KeyRows rows = new KeyRows(terminal.out(), escaped, owners);
            forEachKey(format == Format.json ? rows::json : rows::text);
        }
        return status;
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private SlotOwners readOwners(String name) {
        DumpViews dumps = DumpViews.read(name, terminal);
        Dump read = dumps.views().isEmpty()
                ? dumps.dumps().values().iterator().next()
                : dumps.choose().dump();
        int gravity = DumpViews.isFlawed(read) ? ExitStatus.FINDINGS : ExitStatus.OK;
        read.problems()
                .forEach(problem ->
                        complain(EscapedText.show(name) + ": " + EscapedText.readable(problem.message()), gravity));
        read.view().flatMap(ViewChoice::hiddenOwners).ifPresent(terminal::complain);
        return new SlotOwners(name, read);
    }

    private void forEachKey(KeyLines.Action action) {
        if (!keys.isEmpty()) {
            for (int i = 0; i < keys.size(); i++) {
                key("argument ", i + 1L, keys.get(i), action);
            }
            keys.stream()
                    .filter(key -> new File(key).isFile())
                    .findFirst()
                    .map(EscapedText::show)
                    .ifPresent(key -> complain(
                            key
                                    + " is hashed as a key, but is also the name of a file (for the keys in it: clusterwire slot < FILE)",
                            ExitStatus.OK));
            return;
        }
        try (InputStream in = Input.open(Input.STANDARD_INPUT, terminal)) {
            KeyLines lines = new KeyLines(in, nul, nul || escaped);
            String where = nul ? "-: key " : "-: line ";
            KeyLines.Action unescaping = (bytes, from, to) ->
                    key(where, lines.count(), new String(bytes, from, to - from, StandardCharsets.UTF_8), action);
            lines.forEach(escaped ? unescaping : action);
            warn(
                    lines.firstLineWithCr(),
                    "a CR without LF is part of the key"
                            + " (if the lines end in CR: tr '\\r' '\\n' < FILE | clusterwire slot)");
            if (!escaped) {
                warn(lines.firstLineEndingInBlank(), "a space or tab at the end of a line is part of the key");
            }
        } catch (IOException e) {
            throw Input.unreadable(Input.STANDARD_INPUT, e);
        }
    }

    /** Warns of a line of standard input; 0 stands for none. */
    private void warn(long line, String warning) {
        if (line > 0) {
            complain("-: line " + line + ": warning: " + warning, ExitStatus.OK);
        }
    }

    /** Passes on one key, or reports it as malformed. The next key is read in both cases. */
    private void key(String where, long number, String given, KeyLines.Action action) {
        byte[] key;
        try {
            key = escaped ? EscapedText.parse(given) : given.getBytes(StandardCharsets.UTF_8);
        } catch (CliException e) {
            complain(where + number + ": " + e.complaint(), e.status());
            return;
        }
        action.accept(key, 0, key.length);
    }

    private void complain(String complaint, int gravity) {
        terminal.out().flush();
        terminal.complain(complaint);
        status = ExitStatus.gravest(status, gravity);
    }

    private void printGroups(SortedMap<Integer, List<byte[]>> groups) {
        groups.forEach((slot, members) -> {
            if (format == Format.json) {
                terminal.out().json(json -> {
                    json.writeStartObject();
                    json.writeNumberProperty("slot", slot);
                    json.writeArrayPropertyStart("keys");
                    for (byte[] key : members) {
                        json.writeString(show(key));
                    }
                    json.writeEndArray();
                    writeOwner(slot, json);
                    json.writeEndObject();
                });
                return;
            }
            terminal.out().text(slot + "\t" + members.size() + ownerColumns(slot));
            members.forEach(key -> terminal.out().text("\t" + show(key)));
            terminal.out().line("");
        });
        if (groups.size() > 1) {
            status = ExitStatus.gravest(status, ExitStatus.FINDINGS);
        }
    }

    private void printTags() {
        if (!keys.isEmpty() || group || dump != null) {
            throw usage("--tag-for takes slots: neither keys nor --group nor --nodes go with it");
        }
        List<SlotSet> asked = tagFor.stream().map(this::slots).toList();
        for (SlotSet slots : asked) {
            for (int slot = slots.nextSet(0); slot < SlotHash.SLOT_COUNT; slot = slots.nextSet(slot + 1)) {
                printTag(slot, HashTag.forSlot(slot).getBytes(StandardCharsets.US_ASCII));
            }
        }
    }

    private SlotSet slots(String text) {
        try {
            SlotSet slots = SlotSet.parse(text);
            if (!slots.isEmpty()) {
                return slots;
            }
        } catch (IllegalArgumentException e) {
            throw usage("--tag-for: " + e.getMessage());
        }
        throw usage("--tag-for: expected a slot or a range of slots, 0..16383, found nothing");
    }

    private void printTag(int slot, byte[] tag) {
        if (format == Format.json) {
            terminal.out().json(json -> {
                json.writeStartObject();
                json.writeNumberProperty("slot", slot);
                json.writeStringProperty("tag", show(tag));
                json.writeEndObject();
            });
        } else {
            terminal.out().line(slot + "\t" + show(tag));
        }
    }

    private String show(byte[] bytes) {
        return escaped ? EscapedText.quote(bytes) : EscapedText.show(bytes);
    }

    private String ownerColumns(int slot) {
        return owners == null ? "" : owners.columns(slot);
    }

    private void writeOwner(int slot, JsonGenerator json) {
        if (owners != null) {
            owners.write(slot, json);
        }
    }
}
