package io.clusterwire.examples.load;

import io.clusterwire.netty.client.ClusterCommands;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** The result of a load, its standard output, and the lines of its standard error. */
record Outcome(boolean succeeded, String summary, List<String> messages) {
    static Outcome of(InputStream input, int limit, ClusterCommands client) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Report report = new Report(new PrintWriter(err), false);
        new Loader(new CommandInput(input, limit), client, report).run();
        boolean succeeded = report.finish(new PrintWriter(out));
        return new Outcome(
                succeeded, out.toString().strip(), err.toString().lines().toList());
    }
}
