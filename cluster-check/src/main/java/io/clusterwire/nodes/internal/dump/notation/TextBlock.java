package io.clusterwire.nodes.internal.dump.notation;

import io.clusterwire.nodes.Problem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The lines of a printed reply. Each byte is one character (ISO-8859-1), so that any bytes are kept. */
public final class TextBlock {
    private final List<String> texts = new ArrayList<>();
    private final List<Integer> numbers = new ArrayList<>();

    /** Adds a line, which has a number in the input. */
    public void add(String line, int number) {
        texts.add(line);
        numbers.add(number);
    }

    /**
     * Removes the indentation that all lines have, the blanks with which terminals fill lines, and blank lines at the end. A single blank at the end of a
     * line can belong to a reply.
     */
    public TextBlock trim() {
        int indentation = texts.stream()
                .filter(line -> !line.isBlank())
                .mapToInt(line -> line.length() - line.stripLeading().length())
                .min()
                .orElse(0);
        texts.replaceAll(line -> {
            String text = line.endsWith("  ") ? line.stripTrailing() : line;
            return text.substring(Math.min(indentation, text.length()));
        });
        while (!texts.isEmpty() && texts.getLast().isBlank()) {
            texts.removeLast();
        }
        return this;
    }

    public int size() {
        return texts.size();
    }

    /** A line, by index from 0; empty after the last. */
    public String line(int index) {
        return index < texts.size() ? texts.get(index) : "";
    }

    /** The number of a line in the input, from 1. */
    private int number(int index) {
        return numbers.get(Math.min(index, numbers.size() - 1));
    }

    /** A problem at the line of the input instead of the line of this block. */
    public Problem numbered(Problem problem) {
        return problem.line() == 0 ? problem : problem.atLine(number(problem.line() - 1));
    }

    /** The index of the first line from there on that is not blank; {@link #size} if there is none. */
    public int nextFilled(int from) {
        int index = from;
        while (index < texts.size() && texts.get(index).isBlank()) {
            index++;
        }
        return index;
    }

    /** The bytes of all lines with line ends between them. */
    public byte[] bytes() {
        return bytes(String.join("\n", texts));
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
