package io.clusterwire.node.internal.state;

import io.clusterwire.bus.ExtensionType;
import io.clusterwire.bus.Family;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What a node announces about itself in ping extensions: texts and, as decimal text, ports and its priority. Immutable, indexed by extension type. */
public final class Announcements {
    public static final Announcements NONE = new Announcements(new String[countTypes()]);

    private final @Nullable String[] byType;

    private Announcements(@Nullable String[] byType) {
        this.byType = byType;
    }

    /** Servers number their extension types from 0, without gaps. */
    private static int countTypes() {
        int count = 0;
        while (ExtensionType.nameOf(count, Family.VALKEY) != null) {
            count++;
        }
        return count;
    }

    public static boolean holds(int type) {
        return type >= 0
                && type < NONE.byType.length
                && type != ExtensionType.FORGOTTEN_NODE
                && type != ExtensionType.SHARD_ID;
    }

    public static boolean isPort(int type) {
        String name = ExtensionType.nameOf(type, Family.VALKEY);
        return name != null && name.endsWith("-port");
    }

    /** Returns whether a text can be written to nodes.conf and to replies. Names for people may also contain characters beyond ASCII. */
    public static boolean isValid(int type, String text) {
        boolean isName = type == ExtensionType.HUMAN_NODENAME || type == ExtensionType.AVAILABILITY_ZONE;
        return text.codePoints().allMatch(c -> (isName && isWide(c)) || Address.isPlain(Character.toString(c)));
    }

    /** U+FFFD stands for bytes that are not UTF-8. */
    private static boolean isWide(int c) {
        return c >= 0xa0 && c != 0xfffd && Character.getType(c) != Character.SURROGATE;
    }

    /** Returns {@code cluster-replica-priority}; lower is better. */
    public long priority() {
        String text = byType[ExtensionType.REPLICA_PRIORITY];
        return text == null ? 0 : Long.parseLong(text);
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
        copy[type] = text.isEmpty() ? null : type == ExtensionType.REPLICA_PRIORITY ? priority(text) : text;
        Announcements changed = new Announcements(copy);
        return changed.equals(NONE) ? NONE : changed;
    }

    /** Servers leave out the default, 0. */
    private static @Nullable String priority(String text) {
        if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > 0xffff_ffffL) {
            throw new IllegalArgumentException("replica priority: " + text + " (expected: 0..4294967295)");
        }
        return Long.parseLong(text) == 0 ? null : Long.toString(Long.parseLong(text));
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
