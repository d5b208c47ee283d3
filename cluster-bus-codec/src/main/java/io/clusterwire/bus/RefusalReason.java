package io.clusterwire.bus;

import org.jspecify.annotations.Nullable;

/** Why a primary refuses its vote: the values of {@link BusBody#refusalReason}. The set is open. Source: {@code cluster_legacy.c} of Valkey after 9.1. */
public final class RefusalReason {
    /** The voter has just started, and may not know the current state of the cluster. */
    public static final int NOT_SAFE = 1;
    /** The voter has seen a later epoch than that of the election. */
    public static final int REQ_EPOCH_OLD = 2;
    /** The voter has voted in this epoch. */
    public static final int ALREADY_VOTED = 3;
    /** The voter regards the candidate as a primary. */
    public static final int REQ_IS_PRIMARY = 4;
    /** The voter does not know the primary of the candidate. */
    public static final int NO_PRIMARY = 5;
    /** The primary of the candidate has not failed in the view of the voter. */
    public static final int PRIMARY_UP = 6;
    /** The candidate claims a slot whose owner has a greater config epoch. The voter sends an UPDATE first. */
    public static final int STALE_CONFIG = 7;

    private static final String[] NAMES = {
        "not-safe", "req-epoch-old", "already-voted", "req-is-primary", "no-primary", "primary-up", "stale-config"
    };

    private RefusalReason() {}

    /**
     * Returns the name that a reason has in the log of a server, for example {@code already-voted}.
     *
     * @param reason any number
     * @return the name, or null if the reason is unknown
     */
    public static @Nullable String nameOf(int reason) {
        return reason >= NOT_SAFE && reason <= NAMES.length ? NAMES[reason - NOT_SAFE] : null;
    }

    /**
     * Returns whether an election in a new epoch can get the vote. A candidate counts only such refusals when it decides to give up an election early.
     *
     * @param reason any number
     * @return true for {@link #REQ_EPOCH_OLD}, {@link #ALREADY_VOTED} and {@link #STALE_CONFIG}
     */
    public static boolean isRetryable(int reason) {
        return reason == REQ_EPOCH_OLD || reason == ALREADY_VOTED || reason == STALE_CONFIG;
    }
}
