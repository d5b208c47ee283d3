package io.clusterwire.nodes.internal.dump.syntax;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;

/** A text that is searched for many markers. One pass notes its pairs of characters, which rules out most markers without another pass. */
public final class SearchedText {
    public final String text;
    private final long[] pairs = new long[32];
    private final long[] characters = new long[4];

    public SearchedText(String text) {
        this.text = text;
        int before = 0;
        for (byte b : text.getBytes(ISO_8859_1)) {
            pairs[before & 31] |= 1L << b;
            characters[(b >> 6) & 3] |= 1L << b;
            before = b;
        }
    }

    /** Whether the text contains a marker of ASCII characters. */
    public boolean contains(String marker) {
        char before = marker.charAt(0);
        if ((characters[before >> 6] & 1L << before) == 0) {
            return false;
        }
        for (int i = 1; i < marker.length(); i++) {
            char c = marker.charAt(i);
            if ((pairs[before & 31] & 1L << c) == 0) {
                return false;
            }
            before = c;
        }
        return marker.length() == 1 || text.contains(marker);
    }

    boolean containsAny(List<String> markers) {
        for (int i = 0; i < markers.size(); i++) {
            if (contains(markers.get(i))) {
                return true;
            }
        }
        return false;
    }
}
