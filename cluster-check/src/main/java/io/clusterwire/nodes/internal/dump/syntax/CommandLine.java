package io.clusterwire.nodes.internal.dump.syntax;

import io.clusterwire.nodes.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command in a text: after the prompt of redis-cli or of a shell, or in a sentence.
 *
 * <pre>
 * 127.0.0.1:7001&gt; cluster nodes
 * [ops@box ~]$ redis-cli -h 192.0.2.11 cluster nodes
 * Here is the output of `redis-cli --cluster check 192.0.2.11:6379`:
 * $ cat nodes.conf
 * </pre>
 *
 * @param name the file that is printed, or the pod if no node is named; empty if there is neither
 * @param pod the pod or container that runs the command; empty if there is none
 * @param queried the node that is queried; null if unknown
 * @param client the client and its options; null inside a client that an earlier command started
 * @param action what the command does
 */
public record CommandLine(
        String name,
        String pod,
        @Nullable Endpoint queried,
        @Nullable ClientOptions client,
        Action action) {
    /** What a command does, as far as reading depends on it. */
    public enum Action {
        /** Prints the nodes, and then changes the cluster. */
        LIST_THEN_CHANGE("(?:--cluster|redis-trib.rb) (?:fix|reshard|rebalance|add-node)"),
        CHANGE(
                "cluster (?:failover|meet|forget|replicate|reset|(?:add|del|flush|migrate)slots(?:range)?|setslot|bumpepoch"
                        + "|set-config-epoch|migration import)|(?:--cluster|redis-trib.rb) (?:create|del-node)|shutdown|debug segfault"
                        + "|(?<!(?:client|script|function) )p?kill|(?:docker|docker-compose|compose|systemctl) (?:stop|start|restart|pause)|delete pods?"),
        NODES("cluster nodes"),
        DBSIZE("dbsize"),
        LISTING("cluster (?:slots|shards|links)|(?:--cluster|redis-trib.rb) (?:check|info)"),
        OTHER("");

        private final Pattern words;

        Action(String words) {
            this.words = Pattern.compile(" (?:" + words + ") ");
        }
    }

    public static final CommandLine NONE = new CommandLine("", "", null, null, Action.OTHER);

    private static final String COLLECTED = "# clusterwire nodes collect";
    private static final String CALLING = ">>> Calling ";
    private static final int MAX_WORDS = 10_000;
    private static final Pattern CLIENT_PROMPT =
            Pattern.compile("(\\S{1,255}:[0-9]{1,5})(?:\\[[0-9]++\\])?(?:\\([A-Za-z ]++\\))?>(?: |$)|not connected>");
    private static final Pattern SHELL_PROMPT = Pattern.compile(
            "(?:(?:[^\\s@]{1,100}+@[^$#]{1,100}+|\\[[^\\]]{1,100}+\\])[$#]|\\S{0,40}\\$)(?: |$)|(?:PS )?[A-Z]:\\\\[^>]{0,200}+>");
    private static final List<String> PROMPT_ENDS = List.of("$", "#", ">");
    /** Has a group for the value of an option in quotes. Other quotes enclose whole commands, and separate words. */
    private static final Pattern WORD =
            Pattern.compile("(?<=(?:-a|-pass|cert|certdir|-key) )[\"']([^\"']*+)[\"']|[^\\s\"'`|;&]++");

    private static final Set<String> TOOL_COMMANDS = Set.of("check", "info", "fix", "reshard", "rebalance", "call");
    private static final Set<String> EXEC_OPTIONS =
            Set.of("-n", "-c", "-u", "-e", "--namespace", "--container", "--user", "--env");
    private static final Pattern POD = Pattern.compile("[a-zA-Z0-9][\\w./-]*+");
    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    /** Whether a line is the one with which {@code --cluster call} repeats its command. */
    public static boolean isEcho(String line) {
        return line.startsWith(CALLING);
    }

    /** Whether a line without blanks around it has a command. */
    public static boolean isCommand(SearchedText line) {
        return (line.containsAny(ClientOptions.PROGRAMS) && !ForeignText.isFailedStart(line))
                || line.contains("redis-trib")
                || (line.containsAny(PROMPT_ENDS) && hasPrompt(line.text));
    }

    private static boolean hasPrompt(String line) {
        return line.startsWith(COLLECTED)
                || line.startsWith(CALLING)
                || CLIENT_PROMPT.matcher(line).lookingAt()
                || SHELL_PROMPT.matcher(line).lookingAt();
    }

    /** Reads a line that has a command. */
    public static CommandLine of(String text) {
        String line = text.strip();
        List<String> words = words(line);
        int program = 0;
        while (program < words.size()
                && ClientOptions.program(words.get(program)).isEmpty()) {
            program++;
        }
        String pod = pod(words);
        // A sentence that mentions a command does not show that it was run.
        boolean run = hasPrompt(line) || !pod.isEmpty() || (program <= 1 && line.indexOf('`') < 0);
        Action action = action(words, run);
        Matcher prompt = CLIENT_PROMPT.matcher(line);
        if (prompt.lookingAt()) {
            return new CommandLine(
                    "", "", prompt.group(1) == null ? null : Addresses.parse(prompt.group(1)), null, action);
        }
        if (line.startsWith(CALLING)) {
            return new CommandLine("", "", null, null, action);
        }
        List<String> call = program < words.size() ? words.subList(program, words.size()) : words;
        Endpoint seed = nodeOfTool(call);
        String file = seed == null && program == words.size() ? after("cat", words) : "";
        Endpoint queried = seed != null || !file.isEmpty() ? seed : address(call);
        return new CommandLine(
                file.isEmpty() && queried == null ? pod : file, pod, queried, ClientOptions.of(call), action);
    }

    public boolean asksForListing() {
        return action == Action.NODES || action == Action.LISTING || action == Action.LIST_THEN_CHANGE;
    }

    /** The first words of a command, without the argument of a password option. */
    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        Matcher match = WORD.matcher(line);
        boolean secret = false;
        while (words.size() < MAX_WORDS && match.find()) {
            String word = secret ? "" : match.group(match.group(1) == null ? 0 : 1);
            words.add(word);
            secret = word.equals("-a") || word.equals("--pass");
        }
        return words;
    }

    private static Action action(List<String> words, boolean run) {
        String text =
                " " + String.join(" ", words).toLowerCase(Locale.ROOT).replace("/redis-trib", " redis-trib") + " ";
        return (run ? Stream.of(Action.values()) : Stream.of(Action.NODES, Action.DBSIZE, Action.LISTING))
                .filter(action -> action.words.matcher(text).find())
                .findFirst()
                .orElse(Action.OTHER);
    }

    private static String after(String word, List<String> words) {
        int index = words.indexOf(word);
        return index < 0 || index + 1 == words.size() ? "" : words.get(index + 1);
    }

    private static @Nullable Endpoint nodeOfTool(List<String> words) {
        boolean tool = false;
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            Endpoint node = tool && !word.contains("@") ? Addresses.parse(word.replaceFirst("[.,:)]$", "")) : null;
            if (node != null) {
                return node;
            }
            String before = words.get(i - 1);
            tool |= TOOL_COMMANDS.contains(word) && (before.equals("--cluster") || before.contains("redis-trib"));
        }
        return null;
    }

    private static @Nullable Endpoint address(List<String> words) {
        String uri = after("-u", words);
        if (uri.contains("://")) {
            String authority = uri.substring(Math.max(uri.indexOf("://") + 3, uri.lastIndexOf('@') + 1))
                    .split("/", 2)[0];
            boolean hasPort = authority.lastIndexOf(':') > authority.lastIndexOf(']');
            return Addresses.parse(hasPort ? authority : authority + ":6379");
        }
        String host = after("-h", words);
        Matcher port = PORT.matcher(after("-p", words));
        boolean hasPort = port.lookingAt();
        return host.isEmpty() && !hasPort
                ? null
                : Addresses.parse((host.isEmpty() ? "127.0.0.1" : host) + ":" + (hasPort ? port.group() : "6379"));
    }

    private static String pod(List<String> words) {
        int i = words.indexOf("exec") + 1;
        while (i > 0 && i < words.size() && words.get(i).startsWith("-")) {
            i += EXEC_OPTIONS.contains(words.get(i)) ? 2 : 1;
        }
        return i > 0 && i < words.size() && POD.matcher(words.get(i)).matches()
                ? words.get(i).toLowerCase(Locale.ROOT)
                : "";
    }
}
