package io.clusterwire.examples;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ReadRule;
import io.clusterwire.examples.client.BlockingClient;
import io.clusterwire.resp.RespValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sends commands to a cluster that the user names. */
@CommandLine.Command(
        name = "client",
        description = {
            "Sends commands to a cluster and prints the replies, one a line, in the notation of RespValue.",
            "Without WORD, each line of standard input is a command, its words separated by blanks."
        },
        footer = {"", "Example: client 127.0.0.1:7000 SET key value"},
        mixinStandardHelpOptions = true)
final class ClientCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--protocol",
            paramLabel = "2|3",
            defaultValue = "3",
            description = "Version of RESP (default: ${DEFAULT-VALUE}).")
    private int protocol;

    @Option(names = "--replica", description = "Read from replicas, which may return old values.")
    private boolean replica;

    @Parameters(index = "0", paramLabel = "HOST:PORT", description = "Any member of the cluster.")
    private Address seed;

    @Parameters(index = "1..*", paramLabel = "WORD", arity = "0..*", description = "A command and its arguments.")
    private List<String> words;

    @Override
    public Integer call() throws IOException {
        if (protocol != 2 && protocol != 3) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--protocol: " + protocol + " (expected: 2 or 3)");
        }
        ClientOptions options = ClientOptions.DEFAULT
                .withProtocol(protocol)
                .withTimeout(TIMEOUT)
                .withReadRule(replica ? ReadRule.REPLICA_PREFERRED : ReadRule.PRIMARY);
        try (BlockingClient client = new BlockingClient(options, List.of(seed.toSocketAddress()), push -> {})) {
            return words == null ? sendLines(client) : send(client, words.toArray(new String[0]));
        }
    }

    private int sendLines(BlockingClient client) throws IOException {
        int status = 0;
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (!line.isBlank()) {
                status |= send(client, line.strip().split("\\s+", -1));
            }
        }
        return status;
    }

    /** Returns 1 if the reply is an error. */
    private int send(BlockingClient client, String... command) throws IOException {
        try {
            RespValue reply = client.call(command);
            spec.commandLine().getOut().println(reply);
            spec.commandLine().getOut().flush();
            return reply.isError() ? 1 : 0;
        } catch (CompletionException e) {
            if (e.getCause() instanceof ClientException failure) {
                // The whole command takes the place of its name, with which the message starts.
                String message = String.valueOf(failure.getMessage()).replaceFirst("^[A-Z][^a-z:]*: ", "");
                throw new IOException(String.join(" ", command) + ": " + message, failure);
            }
            throw e;
        }
    }
}
