package io.clusterwire.nodes.internal.dump.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a program does to the lines of a listing. An unknown program, option or script can remove nodes. */
final class TextProgram {
    private static final Set<String> WRAPPERS = Set.of("sudo", "stdbuf", "command", "env", "busybox");
    /** Programs that usually select lines or fields, as in {@code grep master}. */
    private static final Pattern SELECTORS = Pattern.compile("[efz]?grep|rg|head|tail|[gm]?awk|g?sed|cut");
    /** Programs that keep each node, as in {@code column -t}. */
    private static final Pattern COPIERS = Pattern.compile("cat|tac|tee|less|more|bat|column|nl|ts|tr|expand|fold|pr|pv"
            + "|paste|strings|dos2unix|json_pp|pbcopy|xclip|xsel|wl-copy|clip|batcat|iconv|clusterwire");
    /** A word that is no operand: {@code 2>&1} or {@code >nodes.txt}. */
    private static final Pattern REDIRECTION = Pattern.compile("[12]?[<>](?:&[12]|>?[\\w/$.-]*+)");
    /** What can follow the name of a program: the end of {@code grep.exe}, or of {@code sort:} in a sentence. */
    private static final Pattern AFTER_NAME = Pattern.compile("(?:[.]exe|[`'\":,.*]{1,3})$");
    /** A flag by which lines are selected, as in {@code grep -v slave}. */
    private static final Pattern FLAG = Pattern.compile("myself|master|slave|fail|handshake|noaddr");

    /** A regular expression that matches each line of a node, as in {@code grep .} or {@code grep connected}. */
    private static final Pattern ANY_LINE = Pattern.compile("[.^$]?|\\.\\*|connected");
    /**
     * A regular expression for empty lines or comments, or with a word of a message that no reply has: {@code ^$},
     * {@code ^#}, {@code ^Warning}.
     */
    private static final Pattern OTHER_LINE = Pattern.compile("\\^(?:#|(?:(?: |\\\\s)\\*)?\\$)"
            + "|(?i)[\\w ^.*:'-]{0,99}"
            + "(?:warn|password|defaulted|vars|epoch|could not|connection|refused|terminated)[\\w $.*:'-]*+");
    /**
     * A regular expression that matches no slots: a text without repetitions ({@code myself,}), blanks ({@code ^ *}),
     * or the bus port (<code>&#64;[0-9]*</code>).
     */
    private static final Pattern NO_SLOTS =
            Pattern.compile("(?![-0-9.$ ]*[-0-9.$] *$|.*\\.\\.)[^*+\\[{]++|[0-9]++(?:\\.[0-9]++){1,3}\\.?"
                    + "|\\^? ++[*+]\\$?|@\\[0-9]\\\\?[*+]");

    /** The next substitution or deletion of a script: {@code s/old/new/g;} or {@code /^Warning/d}. */
    private static final Pattern SED_COMMAND =
            Pattern.compile("\\G(?:s(\\p{Punct})(?<old>.{0,200}?)\\1(?<new>.{0,200}?)(?<!\\\\)\\1g?"
                    + "|/(?<deleted>[^/]++)/d) *+(?:; *+|$)");
    /** A script that prints each whole line: {@code NF} or {@code {print host, $0}}. */
    private static final Pattern AWK_COPY = Pattern.compile(
            "1|NF|\\{ *+print(?:f?[^;{}?]{0,200}(?<!\\w\\()\\$0[^;{}?]*+)?[; ]*+(?:fflush\\(\\)[; ]*+)?}");

    private final String name;
    /** Short options one by one, and long options without their values. */
    private final List<String> options = new ArrayList<>();

    private final List<String> operands = new ArrayList<>();
    /** The values of {@code -e}, or else the first operand. */
    private final List<String> scripts = new ArrayList<>();

    TextProgram(List<String> command) {
        List<String> words = command.stream()
                .dropWhile(word -> WRAPPERS.contains(word) || word.startsWith("-") || word.contains("="))
                .filter(word -> !REDIRECTION.matcher(word).matches())
                .toList();
        name = words.isEmpty() ? "" : name(words.get(0));
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            if (word.startsWith("--")) {
                options.add(word.split("=", 2)[0]);
            } else if (word.startsWith("-")) {
                word.chars().skip(1).forEach(letter -> options.add(Character.toString(letter)));
            } else if (words.get(i - 1).matches("-\\w*e")) {
                scripts.add(word);
            } else if (!name.endsWith("awk") || !words.get(i - 1).equals("-v")) {
                operands.add(word);
            }
        }
        if (scripts.isEmpty() && !operands.isEmpty()) {
            scripts.add(operands.get(0));
        }
    }

    /** The program of a word, without its folder, and without the punctuation of a sentence. */
    static String name(String word) {
        return AFTER_NAME.matcher(word.substring(word.lastIndexOf('/') + 1)).replaceFirst("");
    }

    /** Whether a word names a program whose usual job is to select lines or fields. */
    static boolean isSelector(String word) {
        return SELECTORS.matcher(name(word)).matches();
    }

    /** Whether each node of its input is in its output, with all slots. */
    boolean keepsNodes() {
        return switch (name) {
            case "grep", "egrep", "fgrep", "rg" -> grepKeepsNodes();
            case "sed", "gsed", "perl" ->
                hasOnly("[Erupe]|--unbuffered|--regexp-extended")
                        && scripts.stream().allMatch(TextProgram::sedKeepsNodes);
            case "awk", "gawk", "mawk" -> hasOnly("v") && scripts.stream().allMatch(AWK_COPY.asMatchPredicate());
            case "sort" -> !has("u|--unique") || options.size() == 1;
            case "uniq" -> hasOnly("c");
            case "tail" -> operands.contains("+1") || String.join("", options).endsWith("+1");
            case "jq" -> operands.isEmpty() || operands.contains(".");
            case "python", "python3" ->
                operands.contains("json.tool") || String.join("", options).equals("mjson.tool");
            case "xargs" -> operands.contains("echo");
            default -> COPIERS.matcher(name).matches();
        };
    }

    /** Whether it prints a number or nothing, and so no listing. */
    boolean printsNoLines() {
        return name.equals("wc")
                || (name.endsWith("sed") && has("i|--in-place"))
                || (name.endsWith("grep") && has("[cq]|--count|--quiet"));
    }

    /** False if it is known to remove this line of a node. */
    boolean canPrint(String node) {
        boolean selectsFlag = name.equals("grep")
                && options.stream().allMatch("v"::equals)
                && scripts.size() == 1
                && FLAG.matcher(scripts.get(0)).matches();
        return !selectsFlag || node.contains(scripts.get(0)) == options.isEmpty();
    }

    private boolean grepKeepsNodes() {
        Stream<String> alternatives = scripts.stream()
                .map(script -> script.replaceFirst("^\\^?\\((.*)\\)$", "$1"))
                .flatMap(script -> Stream.of(script.split("\\\\?\\|", -1)));
        return hasOnly("[viEFPaHhnrRse]|--(?:colou?r|line-buffered|invert-match|ignore-case|extended-regexp|text)?")
                && (has("v|--invert-match")
                        ? alternatives.allMatch(OTHER_LINE.asMatchPredicate())
                        : !has("F") && alternatives.anyMatch(ANY_LINE.asMatchPredicate()));
    }

    private static boolean sedKeepsNodes(String script) {
        int known = 0;
        for (Matcher command = SED_COMMAND.matcher(script); command.find(); known = command.end()) {
            boolean keeps = command.group("deleted") != null
                    ? OTHER_LINE.matcher(command.group("deleted")).matches()
                    : command.group("new").contains("&")
                            || NO_SLOTS.matcher(command.group("old")).matches();
            if (!keeps) {
                return false;
            }
        }
        return known == script.length();
    }

    private boolean has(String wanted) {
        return options.stream().anyMatch(Pattern.compile(wanted).asMatchPredicate());
    }

    /** Whether it has only these options. A program that needs a script must also show it. */
    private boolean hasOnly(String known) {
        return options.stream().allMatch(Pattern.compile(known).asMatchPredicate())
                && !(isSelector(name) && scripts.isEmpty());
    }
}
