package io.clusterwire.nodes.internal.dump.syntax;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The wordings of the programs that print between listings. For lines that report a cluster's trouble, see
 * {@link TroubleLine}.
 *
 * <p>No list of errors is complete. Prefer a rule about the position of a line to one more wording.
 */
public final class ForeignText {
    /** A line that is skipped without a problem. */
    public static final String HARMLESS = "(?:"
            + String.join(
                    "|",
                    // redis-cli, and the log of a server
                    ">>>|->|\\[OK\\]|\\*\\*\\*|Warning:|Connecting to node",
                    "Check for open|Check slots|Moving|Set \\S+ as",
                    "All 16384 slots|Can I set|Adding replica|Master\\[|Primary\\[|Using|[0-9.]+ keys per slot",
                    "[0-9]+:[A-Z] [0-9]{2} [A-Z][a-z]{2}",
                    // shells
                    "\\S*sh: (?:(?:line )?[0-9]+: )?"
                            + "(?:warning: setlocale|no job control|cannot set terminal|can't access tty)",
                    // ssh
                    "Pseudo-terminal will not|mesg: ttyname|Could not chdir to home",
                    // kubectl
                    "Defaulted container|Defaulting container|Use 'kubectl|Unable to use a TTY")
            + ") ?.*";

    /** The start of an error reply, as {@code --raw} and {@code --cluster call} print it. */
    public static final Pattern ERROR_REPLY = Pattern.compile("(?:ERR|NOAUTH|NOPERM|LOADING|BUSY|DENIED) |Failed!");

    /** The start of an error of a server, of redis-cli, or of a program that runs it. */
    private static final Pattern ERROR = Pattern.compile(String.join(
            "|",
            // servers and redis-cli
            "(?:Error|error): \\S|AUTH failed|I/O error\\s*$",
            // shells, except for warnings and for errors in the hidden files that they read at their start
            "(?:-|/\\S*/)?(?:sh|ash|bash|dash|zsh): (?!(?:line [0-9]+: )?warning: |/\\S*/[.])\\S|zsh:[0-9]+: ",
            "\\S+: (?:line [0-9]+: (?!warning: )|[0-9]+: \\S+: (?:not found|Permission denied))",
            "(?:Killed|Terminated|Aborted|Segmentation fault)(?:: [0-9]+| [(]core dumped[)])?\\s*$",
            "(?:/\\S*/)?cat: .*: |sudo: a password is required",
            // ssh
            "(?:/\\S*/)?ssh: (?!warning: )\\S|(?:\\S+: )?Permission denied [(]|Host key verification failed",
            "Connection (?:(?:closed|reset) by \\S+ port |timed out during )",
            "kex_exchange_identification: |client_loop: ",
            // kubectl
            "(?:Error|error) from server|command terminated with ",
            "Unable to connect to the server|The connection to the server ",
            // Docker
            "(?:Error|error) response |OCI runtime |the input device is not a TTY",
            "Cannot connect to the Docker daemon|permission denied while trying to connect"));

    /** Shells and container runtimes name the program that they could not start. */
    private static final List<String> NOT_STARTED = List.of(
            ": not found",
            "command not found",
            "file not found",
            ": No such file",
            ": Permission denied",
            ": permission denied",
            ": cannot execute",
            ": Unknown command");
    /** Bash quotes the command of a script that a signal has ended, after its process id. */
    private static final Pattern SIGNALLED = Pattern.compile("\\S{1,255}: line [0-9]++: ++[0-9]++ [A-Z]");

    private static final Pattern POD = Pattern.compile("pod/([\\w.-]+)");

    private ForeignText() {}

    /** Whether a line is an error, and so no heading. */
    public static boolean isError(String text) {
        SearchedText line = new SearchedText(text);
        return isErrorReply(text)
                || ERROR.matcher(text.stripLeading()).lookingAt()
                || (line.containsAny(ClientOptions.PROGRAMS) && isFailedStart(line));
    }

    public static boolean isErrorReply(String text) {
        return ERROR_REPLY.matcher(text).lookingAt();
    }

    /** Whether a line says that a program could not be started, or that a signal has ended it. */
    static boolean isFailedStart(SearchedText line) {
        return line.containsAny(NOT_STARTED) || SIGNALLED.matcher(line.text).lookingAt();
    }

    /** Whether the first line after a command shows that the command has changed nothing. */
    public static boolean isRefusal(String output) {
        return output.startsWith("(error) ") || output.startsWith("ERR ") || output.startsWith("Could not connect");
    }

    /** The pod that a message of kubectl names. */
    public static Optional<String> pod(String text) {
        return POD.matcher(text).results().findFirst().map(pod -> pod.group(1));
    }
}
