package io.clusterwire.nodes.dump;

import io.clusterwire.nodes.SlotEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What tests need of a dump. */
final class Dumps {
    private Dumps() {}

    static Dump read(String text) {
        return DumpReader.read(text.getBytes(StandardCharsets.UTF_8));
    }

    static List<SlotEntry> entries(Dump dump) {
        return ((Dump.Slots) dump.content()).entries();
    }

    /** Line, place and found text of each problem, and what was expected. */
    static List<String> problems(Dump dump) {
        return dump.problems().stream()
                .map(problem -> problem.line()
                        + (problem.place().isEmpty() ? "" : " " + problem.place())
                        + (problem.detail().isEmpty() ? "" : " " + problem.detail())
                        + " | " + problem.expected())
                .toList();
    }
}
