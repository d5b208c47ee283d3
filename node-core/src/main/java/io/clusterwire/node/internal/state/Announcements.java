package io.clusterwire.node.internal.state;

import io.clusterwire.bus.ExtensionType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What a node announces about itself in ping extensions: texts and, as decimal text, ports. Immutable, indexed by extension type. */
public final class Announcements {
    public static final Announcements NONE = new Announcements(new String[ExtensionType.AVAILABILITY_ZONE + 1]);

    private final @Nullable String[] byType;

    private Announcements(@Nullable String[] byType) {
        this.byType = byType;
    }

    public static boolean holds(int type) {
        return type >= 0
                && type < NONE.byType.length
                && type != ExtensionType.FORGOTTEN_NODE
                && type != ExtensionType.SHARD_ID;
    }

    public static boolean isPort(int type) {
        return type == ExtensionType.CLIENT_PORT || type == ExtensionType.CLIENT_TLS_PORT;
    }

    public @Nullable String get(int type) {
        return byType[type];
    }

    public int types() {
        return byType.length;
    }

    /** These texts with one more; an empty one removes it. */
    public Announcements with(int type, String text) {
        if (isPort(type) && !text.isEmpty()) {
            Address.parsePort(text);
        }
        @Nullable String[] copy = byType.clone();
        copy[type] = text.isEmpty() ? null : text;
        Announcements changed = new Announcements(copy);
        return changed.equals(NONE) ? NONE : changed;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Announcements that && Arrays.equals(byType, that.byType);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(byType);
    }
}
