package io.clusterwire.cli.console;

/** Prints sentences, wrapped to the width of the terminal; elsewhere each is one line. Text from the input is escaped. */
public final class Paragraph {
    private static final int NARROWEST = 40;

    private final Output out;
    private final int columns;

    /** Paragraphs on the standard output of {@code terminal}. */
    public Paragraph(Terminal terminal) {
        this.out = terminal.out();
        int width = terminal.columns().getAsInt();
        this.columns = width == 0 ? Integer.MAX_VALUE : Math.max(width, NARROWEST);
    }

    /** Prints {@code text} with {@code indent} blanks before each line; nothing for an empty text. */
    public void print(int indent, String text) {
        String start = " ".repeat(indent);
        StringBuilder line = new StringBuilder();
        for (String word : EscapedText.harmless(text).split(" ", -1)) {
            if (!line.isEmpty() && start.length() + line.length() + 1 + word.length() > columns) {
                out.line(start + line);
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        if (!line.isEmpty()) {
            out.line(start + line);
        }
    }
}
