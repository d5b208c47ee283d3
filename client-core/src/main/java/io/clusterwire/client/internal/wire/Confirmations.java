package io.clusterwire.client.internal.wire;

import io.clusterwire.resp.Push;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The pushes that answer SUBSCRIBE and its relatives: one for each name. */
public final class Confirmations {
    private final String kind;
    private final Set<String> names;
    private final int count;
    private int missing;

    /** @param names channels or patterns, one character for each byte */
    public Confirmations(String kind, List<String> names) {
        this.kind = kind;
        this.names = new HashSet<>(names);
        count = names.size();
    }

    public boolean subscribes() {
        return !kind.endsWith(Push.UNSUBSCRIBE);
    }

    public Set<String> names() {
        return names;
    }

    /** {@return the names if the pushes are of a kind; otherwise none} */
    public Set<String> namesOf(String pushKind) {
        return kind.equals(pushKind) ? names : Set.of();
    }

    /** {@return whether servers also send these pushes without a command} */
    public boolean areAmbiguous() {
        return kind.equals(Push.SUNSUBSCRIBE);
    }

    /** The command is written, perhaps again. */
    public void expectAll() {
        missing = count;
    }

    public boolean matches(String pushKind, @Nullable String name) {
        return kind.equals(pushKind) && (name == null || names.contains(name));
    }

    /** Counts a push, and returns whether it was the last one. */
    public boolean confirm() {
        return --missing <= 0;
    }
}
