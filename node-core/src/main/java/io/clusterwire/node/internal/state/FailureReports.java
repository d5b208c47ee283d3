package io.clusterwire.node.internal.state;

import java.util.Arrays;

/** The nodes that have reported one node as failing, with the times. A report is valid for two node timeouts. */
public final class FailureReports {
    /** By position of the reporter: the low 32 bits of the time, 0 for no report. */
    private int[] times;

    private int count;
    private long latest;

    public FailureReports(int members) {
        times = new int[members];
    }

    public void add(KnownNode reporter, long now) {
        if (reporter.index >= times.length) {
            times = Arrays.copyOf(times, reporter.index + 1);
        }
        count += times[reporter.index] == 0 ? 1 : 0;
        times[reporter.index] = (int) now == 0 ? 1 : (int) now;
        latest = now;
    }

    public void remove(KnownNode reporter) {
        if (reporter.index < times.length && times[reporter.index] != 0) {
            times[reporter.index] = 0;
            count--;
        }
    }

    /** Returns the milliseconds since the report of a node; unspecified if it has made none. */
    public int age(KnownNode reporter, long now) {
        return reporter.index < times.length ? (int) now - times[reporter.index] : 0;
    }

    /** Returns whether all reports have expired. */
    public boolean areOld(long now, long validity) {
        return count == 0 || now - latest > validity;
    }

    /** Returns the number of reports, including expired ones. */
    public int atMost() {
        return count;
    }

    /** Removes old reports. */
    public int count(long now, long validity) {
        if (areOld(now, validity)) {
            Arrays.fill(times, 0);
            count = 0;
            return 0;
        }
        for (int i = 0; i < times.length; i++) {
            int age = (int) now - times[i];
            if (times[i] != 0 && (age < 0 || age > validity)) {
                times[i] = 0;
                count--;
            }
        }
        return count;
    }
}
