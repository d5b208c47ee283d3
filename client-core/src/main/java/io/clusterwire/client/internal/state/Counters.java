package io.clusterwire.client.internal.state;

import io.clusterwire.client.ClientCounters;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The running counts behind {@link ClientCounters}. */
public final class Counters {
    private record Snapshot(
            long moved,
            long asked,
            long retries,
            long resends,
            long refreshes,
            long openedLinks,
            Map<String, Long> closedLinks,
            long unfinishedCommands)
            implements ClientCounters {}

    private long moved;
    private long asked;
    private long retries;
    private long resends;
    private long refreshes;
    private long openedLinks;
    private final Map<String, Long> closedLinks = new TreeMap<>();

    public void moved() {
        moved++;
    }

    public void asked() {
        asked++;
    }

    public void retried() {
        retries++;
    }

    void resent() {
        resends++;
    }

    public void refreshed() {
        refreshes++;
    }

    long refreshes() {
        return refreshes;
    }

    public void opened() {
        openedLinks++;
    }

    public void closed(Link.End end) {
        closedLinks.merge(end.name().toLowerCase(Locale.ROOT), 1L, Long::sum);
    }

    public ClientCounters snapshot(long unfinishedCommands) {
        return new Snapshot(
                moved,
                asked,
                retries,
                resends,
                refreshes,
                openedLinks,
                Collections.unmodifiableMap(new TreeMap<>(closedLinks)),
                unfinishedCommands);
    }
}
