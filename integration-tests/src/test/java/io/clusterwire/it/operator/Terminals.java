package io.clusterwire.it.operator;

import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.Terminal;
import java.io.InputStream;
import java.io.OutputStream;

/** Streams for a command that runs inside the test's JVM. */
public final class Terminals {
    private Terminals() {}

    /** Returns streams that are not a terminal. */
    public static Terminal plain(InputStream in, OutputStream out, OutputStream err) {
        return new Terminal(in, new Output(out), Output.ofComplaints(err), false, false, () -> 0);
    }
}
