package io.clusterwire.node.internal.wire;

import java.util.Map;

/** Counts frames by type. */
public final class FrameCounts {
    private static final String[] NAMES = {
        "ping",
        "pong",
        "meet",
        "fail",
        "publish",
        "auth-req",
        "auth-ack",
        "update",
        "mfstart",
        "module",
        "publishshard",
        "auth-nack"
    };

    private final long[] sent = new long[NAMES.length];
    private final long[] received = new long[NAMES.length];

    public void sent(int type) {
        sent[type]++;
    }

    public void received(int type) {
        if (type < NAMES.length) {
            received[type]++;
        }
    }

    /** Adds the counts to the lines of CLUSTER INFO. */
    public void addTo(Map<String, String> lines) {
        addTo(lines, sent, "sent");
        addTo(lines, received, "received");
    }

    private void addTo(Map<String, String> lines, long[] counts, String word) {
        long sum = 0;
        for (int type = 0; type < counts.length; type++) {
            sum += counts[type];
            if (counts[type] > 0) {
                lines.put("cluster_stats_messages_" + NAMES[type] + "_" + word, Long.toString(counts[type]));
            }
        }
        lines.put("cluster_stats_messages_" + word, Long.toString(sum));
    }
}
