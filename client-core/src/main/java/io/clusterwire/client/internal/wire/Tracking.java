package io.clusterwire.client.internal.wire;

import io.clusterwire.client.ClientOptions;

/** What the setup commands say about client-side caching. */
public final class Tracking {
    private Tracking() {}

    public static boolean isOn(ClientOptions options) {
        return hasSetup(options, "client tracking on.*");
    }

    /** {@return whether invalidations have to arrive on the connection that has read the keys} */
    static boolean needsPushes(ClientOptions options) {
        return hasSetup(options, "client tracking on(?!.* redirect ).*");
    }

    private static boolean hasSetup(ClientOptions options, String pattern) {
        return options.setup().stream()
                .anyMatch(command -> String.join(" ", command).matches("(?is)" + pattern));
    }
}
