package io.clusterwire.examples.proxy;

import io.clusterwire.examples.Address;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a {@link ClusterProxy} until the process is stopped. */
@CommandLine.Command(
        name = "proxy",
        description = "Makes a cluster look like one server, for clients that do not support clusters.",
        footer = {"", "Example: proxy --port=7777 127.0.0.1:7000, then: redis-cli -p 7777"},
        mixinStandardHelpOptions = true)
public final class ProxyCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "Some nodes of the cluster.")
    private List<Address> seeds;

    @Option(names = "--port", paramLabel = "PORT", description = "The port to listen on; without it, any free one.")
    private int port;

    @Override
    public Integer call() throws Exception {
        try (ClusterProxy proxy = new ClusterProxy(port, seeds)) {
            spec.commandLine().getOut().println("listens on 127.0.0.1:" + proxy.port());
            proxy.awaitEnd();
        }
        throw new IllegalStateException("the proxy has stopped after an internal error");
    }
}
