package io.clusterwire.client.internal.engine;

import io.clusterwire.client.ClientCounters;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The running counts behind {@link ClientCounters}. */
final class Counters {
    private record Snapshot(
            long moved,
            long asked,
            long retries,
            long resends,
            long refreshes,
            long openedLinks,
            Map<String, Long> closedLinks)
            implements ClientCounters {}

    long moved;
    long asked;
    long retries;
    long resends;
    long refreshes;
    long openedLinks;
    private final Map<String, Long> closedLinks = new TreeMap<>();

    void closed(Link.End end) {
        closedLinks.merge(end.name().toLowerCase(Locale.ROOT), 1L, Long::sum);
    }

    ClientCounters snapshot() {
        return new Snapshot(
                moved,
                asked,
                retries,
                resends,
                refreshes,
                openedLinks,
                Collections.unmodifiableMap(new TreeMap<>(closedLinks)));
    }
}
