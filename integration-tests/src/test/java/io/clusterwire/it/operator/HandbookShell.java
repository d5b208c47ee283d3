package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.Main;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The shell of an operator who pastes the blocks of the handbook's page. Only their addresses change. */
public final class HandbookShell {
    // Each block is the first one after these words.
    public static final String CHECK = "All work starts with";
    public static final String ADD = "To add a primary";
    public static final String DRAIN = "To drain a primary";
    public static final String REMOVE = "To remove both";
    public static final String FAILOVER = "To restart the primary";
    public static final String DRY_RUN = "Print the repair script, and read its dry run";
    public static final String REPAIR = "Repair, and check again";
    public static final String SHARED_SLOTS = "List the slots that two chosen nodes claim";
    public static final String ADD_SLOTS = "add the slots one by one";
    public static final String EDIT_NODES_CONF = "delete the IMPORTING states";
    public static final String CAPTURE = "Record the traffic";

    /** The exit status of a block, and all that it printed. */
    public record Outcome(int status, String output) {}

    private final Map<String, InetSocketAddress> places = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private final Path folder;
    private final Path programs;

    /** Opens a shell in a folder. Its {@code redis-cli} is this program. */
    public HandbookShell(Path folder, Path cli) throws IOException {
        this.folder = folder;
        programs = Files.createDirectories(folder.resolve("bin"));
        variables.put("PATH", programs + ":" + System.getenv("PATH"));
        variables.put("CLI", cli.toAbsolutePath().toString());
        variables.put("CLI_OPTIONS", "");
        variables.put("JAVA", System.getProperty("java.home") + "/bin/java");
        variables.put("CLASSPATH", System.getProperty("java.class.path"));
        variables.put("WAIT_SECONDS", "60");
        install("redis-cli", "exec \"$CLI\" $CLI_OPTIONS \"$@\"");
        install(
                "clusterwire",
                "exec \"$JAVA\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC " + Main.class.getName() + " \"$@\"");
    }

    /** Returns the text of the handbook. */
    public static String page() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String name : List.of("check-a-cluster", "maintenance", "incidents", "scripts", "packet-captures")) {
            text.append(Files.readString(Path.of("../docs/operations", name + ".md")));
        }
        return text.toString();
    }

    /** Returns the definition that one block has, and that another needs. */
    private static String awaitFunction() throws IOException {
        String page = page();
        int start = page.indexOf("await() {");
        return page.substring(start, page.indexOf("\n}\n", start) + 3);
    }

    /** Returns the ACL permissions that the handbook names. */
    public static String aclRule() {
        return Access.rule();
    }

    /** Puts a program with these commands on the path. */
    void install(String name, String commands) throws IOException {
        Path program = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + commands + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    /** Makes {@code redis-cli} log in as an ACL user. */
    public void logIn(String user, String password) {
        variables.put("CLI_OPTIONS", "--user " + user);
        variables.put("MIGRATE_USER", user);
        variables.put("REDISCLI_AUTH", password);
    }

    /** Lets a node stand for a host of the page. */
    public void place(String host, InetSocketAddress node) {
        places.put(host, node);
    }

    /** Runs the first block after these words, which must succeed. Returns what it printed. */
    public String follow(String words) throws IOException, InterruptedException {
        Outcome outcome = paste(words);
        assertThat(outcome.status()).as("%s:%n%s", words, outcome.output()).isZero();
        return outcome.output();
    }

    /** Runs the first block after these words. The shell must go on afterwards, with the options that it had. */
    public Outcome paste(String words) throws IOException, InterruptedException {
        Path status = folder.resolve("status");
        Path output = folder.resolve("output");
        Files.deleteIfExists(status);
        Files.writeString(
                folder.resolve("pasted"),
                "options=$-\n" + awaitFunction() + block(words) + "\necho $? > status\n[ \"$-\" = \"$options\" ]\n");
        ProcessBuilder builder = new ProcessBuilder("sh", "pasted")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().remove("REDISCLI_AUTH");
        builder.environment().putAll(variables);
        Process shell = builder.start();
        try {
            shell.getOutputStream().close();
            assertThat(shell.waitFor(5, TimeUnit.MINUTES)).as("the block ends").isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
        String printed = Files.readString(output);
        assertThat(status).as("the shell is still open after:%n%s", printed).exists();
        assertThat(shell.exitValue()).as("the shell has its former options").isZero();
        return new Outcome(Integer.parseInt(Files.readString(status).strip()), printed);
    }

    private String block(String words) throws IOException {
        String page = page();
        assertThat(page).containsOnlyOnce(words);
        String block = page.substring(page.indexOf(words)).split("```(sh)?", 3)[1];
        for (Map.Entry<String, InetSocketAddress> place : places.entrySet()) {
            String host = place.getValue().getAddress().getHostAddress();
            int port = place.getValue().getPort();
            block = block.replace("-h " + place.getKey(), "-h " + host + " -p " + port)
                    .replaceAll(place.getKey() + "([: ])6379", host + "$1" + port);
        }
        assertThat(block).as("only the test's nodes are called").doesNotContain("10.0.0.");
        return block;
    }
}
