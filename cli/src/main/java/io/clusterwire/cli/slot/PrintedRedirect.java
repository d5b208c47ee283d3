package io.clusterwire.cli.slot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.internal.QuotedText;
import io.clusterwire.nodes.reply.Redirect;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A redirection as a server sends it or as redis-cli prints it.
 *
 * @param redirect its host has one character for each byte, so that invalid UTF-8 is not lost
 * @param followed whether it is the notice of {@code redis-cli -c}, which does not tell MOVED from ASK
 */
record PrintedRedirect(Redirect redirect, boolean followed) {
    private static final String FOLLOWED_START = "-> Redirected to slot [";
    private static final String FOLLOWED_MIDDLE = "] located at ";
    private static final String ON_TERMINAL = "(error) ";

    /**
     * Reads an error, {@code (error) MOVED …}, {@code ERROR,"MOVED …"} of {@code --csv}, {@code error:"MOVED …"} of
     * {@code --json}, or {@code -> Redirected to slot [3999] located at 192.0.2.1:6381} of {@code -c}.
     *
     * @return the redirection; empty if the line is something else
     * @throws TopologyException if slot or address cannot be used
     */
    static Optional<PrintedRedirect> parse(byte[] line) {
        String text = new String(line, ISO_8859_1);
        boolean followed = text.startsWith(FOLLOWED_START);
        if (followed) {
            String[] parts = text.substring(FOLLOWED_START.length()).split(Pattern.quote(FOLLOWED_MIDDLE), 2);
            text = parts.length < 2 ? "MOVED" : "MOVED " + parts[0] + " " + parts[1];
        } else if (text.startsWith(ON_TERMINAL)) {
            text = text.substring(ON_TERMINAL.length());
        } else if (text.startsWith("ERROR,\"") || text.startsWith("error:\"")) {
            text = new String(QuotedText.unquote(line, text.indexOf('"'), line.length), ISO_8859_1);
        }
        return Redirect.parse(text).map(redirect -> new PrintedRedirect(redirect, followed));
    }
}
