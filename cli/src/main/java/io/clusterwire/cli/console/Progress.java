package io.clusterwire.cli.console;

/** Shows the progress of long work on a terminal. Writes nothing to a file or a pipe. */
public final class Progress {
    private static final int WORTH_SHOWING = 10;
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final Terminal terminal;
    private final int steps;
    private boolean shown;
    private int done;

    /** Starts work with a known number of steps. */
    public Progress(Terminal terminal, int steps) {
        this.terminal = terminal;
        this.steps = steps;
        this.shown = terminal.interactive() && steps >= WORTH_SHOWING;
    }

    /** Counts one step as complete. */
    public void step() {
        done++;
        if (shown) {
            show("read " + done + " of " + steps);
        }
    }

    /** Replaces the line with a text, however few steps there are. */
    public void show(String text) {
        shown = terminal.interactive();
        if (shown) {
            terminal.err().text(CLEAR_LINE + text).flush();
        }
    }

    /** Removes the line. Call this before anything else is written to the terminal. */
    public void clear() {
        if (shown) {
            terminal.err().text(CLEAR_LINE).flush();
        }
    }
}
