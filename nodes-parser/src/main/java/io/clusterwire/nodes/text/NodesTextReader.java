package io.clusterwire.nodes.text;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.nodes.internal.InputLines;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.QuotedText;
import io.clusterwire.slot.internal.Escaped;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads CLUSTER NODES texts and nodes.conf files of every release of Redis and Valkey, and of other systems with the same format.
 *
 * <pre>
 * text      = *( line LF )                                 ; the last LF may be missing, blank lines are skipped
 * line      = node / vars                                  ; vars in nodes.conf only
 * node      = id SP address SP flags SP primary SP ping-sent SP pong-received SP config-epoch SP link-state *( SP slot )
 * address   = [ host ] ":" port [ "@" bus-port ] [ "," [ hostname ] *( "," name "=" value ) ]
 * flags     = flag *( "," flag )                           ; compared without case, as the servers do where they read them
 * primary   = id / "-"
 * slot      = first [ "-" last ]
 *           / "[" first [ "-" last ] ( "-&gt;-" / "-&lt;-" ) id "]"    ; migrating to, importing from
 * vars      = "vars" *( SP name SP value )
 *
 * 07c37d… 192.0.2.11:7000@17000,a.example.com myself,master - 0 1426238317239 2 connected 0-5460 [93-&gt;-292f8b…]
 * </pre>
 *
 * <p>The strict methods throw a {@link TopologyException} for the first problem. The lenient ones skip as little as possible: a whole
 * line with {@link Problem#MISSING_FIELDS} or {@link Problem#BAD_ADDRESS}, and only the invalid part with any other problem. They
 * also accept CR LF, the quotes and escapes of redis-cli, and the {@code txt:} of a verbatim string.
 *
 * <p>The work is linear in the input. Instances are stateless and safe to share.
 *
 * <p>Unknown words are not errors. The strict methods accept the following, and the lenient methods list it as a problem:
 *
 * <ul>
 *   <li>An unknown flag is kept and written back ({@code unknown-flag}).
 *   <li>An unknown field of a {@code nodes.conf} is kept, but not written for a stable release ({@code unknown-aux}).
 *   <li>A port or priority field of a {@code nodes.conf} that is not a number is kept as text ({@code bad-number}).
 *   <li>In CLUSTER NODES, ids may be words or numbers if no id has the usual 40 characters of 0-9 and a-z
 *       ({@code bad-node-id}, {@code bad-primary-id}). A word has ASCII letters, digits and {@code _}, and after its
 *       first character also {@code -} and {@code .}.
 * </ul>
 */
public final class NodesTextReader {
    /** Reads the reply of CLUSTER NODES. */
    public static final NodesTextReader NODES = new NodesTextReader(TopologyFormat.NODES);

    /** Reads a nodes.conf, which has a {@code vars} line. */
    public static final NodesTextReader NODES_CONF = new NodesTextReader(TopologyFormat.NODES_CONF);

    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final TopologyFormat format;

    private NodesTextReader(TopologyFormat format) {
        this.format = format;
    }

    /**
     * Reads a whole text.
     *
     * @param text not changed, not kept
     * @return the view
     * @throws TopologyException if the text is malformed. Unknown flags, fields and variables are accepted
     */
    public ClusterView parse(byte[] text) {
        return parse(text, 0, text.length, Problems.thrown());
    }

    /**
     * Reads a whole text.
     *
     * @param text its UTF-8 bytes are read
     * @return the view
     * @throws TopologyException if the text is malformed. Unknown flags, fields and variables are accepted
     */
    public ClusterView parse(String text) {
        return parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads the readable bytes of a buffer.
     *
     * @param text no index of it is moved, and it is not kept
     * @return the view
     * @throws TopologyException if the text is malformed. Unknown flags, fields and variables are accepted
     */
    public ClusterView parse(ByteBuf text) {
        return parse(text, Problems.thrown());
    }

    /**
     * Reads a whole text as editors and shells save it: in UTF-8 with or without a byte order mark, or in UTF-16 with
     * that mark. Lines can end in LF, CR LF or CR.
     *
     * @param file the bytes of the file; not changed, not kept
     * @return the view
     * @throws TopologyException if the text is malformed, lists no node, or has more than 20 million lines or a line
     *     above 64 MiB. Unknown flags, fields and variables are accepted
     */
    public ClusterView parseFile(byte[] file) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream(file.length + 1);
        try {
            InputLines input = new InputLines(file, InputStream.nullInputStream());
            for (byte[] line = input.next(); line != null; line = input.next()) {
                lines.writeBytes(line);
                lines.write('\n');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // An array does not fail.
        }
        byte[] text = lines.toByteArray();
        int start = skipByteOrderMark(text, 0, text.length, Problems.thrownExcept(Problem.BAD_NODE_ID));
        ClusterView view = parse(text, start, text.length, Problems.thrown());
        if (view.nodes().isEmpty()) { // A shell creates the file even if its command fails.
            throw new TopologyException(new Problem(Problem.EMPTY_INPUT, 0, "", "", "at least one node in the file"));
        }
        return view;
    }

    /**
     * Reads the valid parts of a text.
     *
     * @param text not changed, not kept
     * @return the view and the problems
     */
    public Reading<ClusterView> parseLenient(byte[] text) {
        Problems problems = Problems.collected();
        return new Reading<>(parse(text, 0, text.length, problems), problems.toList());
    }

    /**
     * Reads the valid parts of a text.
     *
     * @param text its UTF-8 bytes are read
     * @return the view and the problems
     */
    public Reading<ClusterView> parseLenient(String text) {
        return parseLenient(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads the valid parts of the readable bytes of a buffer.
     *
     * @param text no index of it is moved, and it is not kept
     * @return the view and the problems
     */
    public Reading<ClusterView> parseLenient(ByteBuf text) {
        Problems problems = Problems.collected();
        return new Reading<>(parse(text, problems), problems.toList());
    }

    private ClusterView parse(ByteBuf text, Problems problems) {
        int length = text.readableBytes();
        if (text.hasArray()) {
            int from = text.arrayOffset() + text.readerIndex();
            return parse(text.array(), from, from + length, problems);
        }
        byte[] copy = new byte[length];
        text.getBytes(text.readerIndex(), copy);
        return parse(copy, 0, length, problems);
    }

    private ClusterView parse(byte[] text, int from, int to, Problems problems) {
        int start = skipByteOrderMark(text, from, to, problems);
        int quote = openingQuote(text, start, to);
        if (format == TopologyFormat.NODES_CONF && !ConfWords.isPlain(text, start, to)) {
            byte[] plain = ConfWords.plain(text, start, to);
            if (quote < 0 || openingQuote(plain, 0, plain.length) < 0) {
                return new NodesTextParser(format, plain, 0, plain.length, problems).parse();
            }
        }
        if (quote < 0) {
            return new NodesTextParser(format, text, start, to, problems).parse();
        }
        problems.add(Problem.QUOTED_TEXT, 1, "", "", "the text without quotes");
        byte[] unquoted = QuotedText.unquote(text, quote, to);
        if (format == TopologyFormat.NODES_CONF) {
            unquoted = ConfWords.plain(unquoted, 0, unquoted.length);
        }
        return new NodesTextParser(format, unquoted, 0, unquoted.length, problems).parse();
    }

    /** The index of the quote that a text begins with after blanks; -1 if there is none. */
    private static int openingQuote(byte[] text, int from, int to) {
        int first = from;
        while (first < to && text[first] <= ' ' && text[first] >= 0) {
            first++;
        }
        return first < to && text[first] == '"' ? first : -1;
    }

    /** No server reads a nodes.conf that has the byte order mark of UTF-8, so it is reported. */
    private static int skipByteOrderMark(byte[] text, int from, int to, Problems problems) {
        int end = Math.min(to, from + BYTE_ORDER_MARK.length);
        if (!Arrays.equals(text, from, end, BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length)) {
            return from;
        }
        String found = Escaped.of(text, from, end);
        problems.add(Problem.BAD_NODE_ID, 1, "", found, "a node id, found a byte order mark before it");
        return end;
    }
}
