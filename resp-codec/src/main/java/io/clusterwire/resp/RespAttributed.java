package io.clusterwire.resp;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A value with attributes: additional information that a client may use or ignore. Immutable. */
public final class RespAttributed implements RespValue {
    private final List<RespAggregate> groups;
    private final RespValue bare;

    private RespAttributed(List<RespAggregate> groups, RespValue bare) {
        this.groups = groups;
        this.bare = bare;
    }

    /**
     * {@return a value with attributes}
     *
     * @param groups one or more aggregates of type {@link RespType#ATTRIBUTE}, copied
     * @param bare the value, which has no other attributes
     */
    public static RespAttributed of(List<RespAggregate> groups, RespValue bare) {
        if (groups.isEmpty() || bare instanceof RespAttributed || bare.type() == RespType.ATTRIBUTE) {
            throw new IllegalArgumentException("attributes: " + groups.size() + " for a value of type " + bare.type()
                    + " (expected: 1 or more, for a value without attributes)");
        }
        for (RespAggregate group : groups) {
            if (group.type() != RespType.ATTRIBUTE) {
                throw new IllegalArgumentException("attribute: " + group.type() + " (expected: ATTRIBUTE)");
            }
        }
        return new RespAttributed(List.copyOf(groups), bare);
    }

    @Override
    public RespType type() {
        return bare.type();
    }

    @Override
    public List<RespAggregate> attributes() {
        return groups;
    }

    @Override
    public RespValue bare() {
        return bare;
    }

    @Override
    public String text() {
        return bare.text();
    }

    @Override
    public long longValue() {
        return bare.longValue();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RespAttributed that && ValueWalk.equal(this, that);
    }

    @Override
    public int hashCode() {
        return ValueWalk.hash(this);
    }

    @Override
    public String toString() {
        return Notation.of(this);
    }
}
