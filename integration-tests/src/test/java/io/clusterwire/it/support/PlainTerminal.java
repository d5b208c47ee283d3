package io.clusterwire.it.support;

import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.Terminal;
import java.io.InputStream;
import java.io.OutputStream;

/** The streams of a command that runs in this process. */
public final class PlainTerminal {
    private PlainTerminal() {}

    /** Returns streams that are not a terminal. */
    public static Terminal of(InputStream in, OutputStream out, OutputStream err) {
        return new Terminal(in, new Output(out), Output.ofComplaints(err), false, false, () -> 0);
    }
}
