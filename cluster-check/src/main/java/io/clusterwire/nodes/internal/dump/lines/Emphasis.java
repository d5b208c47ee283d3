package io.clusterwire.nodes.internal.dump.lines;

import java.util.regex.Pattern;

/** Removes the Markdown and HTML with which people mark words of a listing. Asterisks that hide a part of an address stay. */
final class Emphasis {
    private static final Pattern PAIR = Pattern.compile(
            "(?<![0-9A-Za-z.*])(\\*{1,3}+|~~)(?![.\\s])([^*~]++)(?<![.\\s])\\1(?![*.])|(?<![\\w.-])(__?+)(?!\\s)([^_]++)\\3(?![\\w.])");
    /** Bold that Markdown would not render, around flags or a part of them. */
    private static final Pattern FLAGS = Pattern.compile("\\*\\* ?([a-z,?]++) ?\\*\\*");

    private static final Pattern TAG =
            Pattern.compile("</?(?:b|i|u|em|strong|mark|del|span|font|code)(?: [^<>]{0,200}+)?>|`");
    private static final Pattern BLANK = Pattern.compile("<br ?/?>|&nbsp;");
    /** U+2010..U+2014 in UTF-8, into which editors turn a hyphen. */
    private static final Pattern DASH = Pattern.compile("\\xe2\\x80[\\x90-\\x94]");

    private Emphasis() {}

    static String remove(String text, LineKind kind) {
        boolean applies = switch (kind) {
            case BLANK, FENCE, NOISE, JSON, CSV, RESP, COMMAND, CLIENT, TROUBLE -> false;
            case TTY -> text.contains("**");
            default -> true;
        };
        if (!applies || !hasSigns(text)) {
            return text;
        }
        String plain = TAG.matcher(text).replaceAll("");
        plain = BLANK.matcher(plain).replaceAll(" ");
        plain = PAIR.matcher(plain).replaceAll("$2$4");
        plain = FLAGS.matcher(plain).replaceAll("$1");
        plain = kind == LineKind.NODE ? DASH.matcher(plain).replaceAll("-") : plain;
        return plain.replace("&gt;", ">").replace("&lt;", "<");
    }

    private static boolean hasSigns(String text) {
        char before = ' ';
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '*' || c == '`' || c == '<' || c == '&' || c == '~' || c == 0xe2 || (c == '_' && before < '0')) {
                return true;
            }
            before = c;
        }
        return false;
    }
}
