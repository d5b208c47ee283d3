package io.clusterwire.resp;

import java.util.Arrays;
import java.util.List;

/**
 * Visits a value and everything in it, in the order of the wire and without recursion. Aggregates and values with attributes are visited twice: at their
 * start and at their end.
 */
final class ValueWalk {
    private RespValue[] open = new RespValue[8];
    private int[] places = new int[8];
    private int depth;
    private RespValue current;
    private boolean started;
    private boolean end;

    ValueWalk(RespValue root) {
        current = root;
    }

    /** Starts a finished walk again, at another root. */
    ValueWalk restart(RespValue root) {
        current = root;
        started = false;
        end = false;
        return this;
    }

    /** {@return the current value} */
    RespValue value() {
        return current;
    }

    /** {@return whether this is the end of {@link #value()}} */
    boolean isEnd() {
        return end;
    }

    /** {@return the number of values that contain {@link #value()}} */
    int depth() {
        return depth;
    }

    /** {@return the index of {@link #value()} in {@link #parent()}, at its start} */
    int place() {
        return places[depth - 1] - 1;
    }

    /** {@return the value that contains {@link #value()}, which is not the root} */
    RespValue parent() {
        return open[depth - 1];
    }

    /** Moves to the next value. Returns false after the last one. */
    boolean next() {
        if (!started) {
            started = true;
            return true;
        }
        if (!end && count(current) >= 0) {
            enter(current);
        }
        if (depth == 0) {
            return false;
        }
        RespValue parent = open[depth - 1];
        int place = places[depth - 1];
        end = place == count(parent);
        if (end) {
            depth--;
            current = parent;
        } else {
            places[depth - 1] = place + 1;
            current = child(parent, place);
        }
        return true;
    }

    /** Moves from the start of an aggregate to its end. */
    void skip() {
        int outside = depth;
        do {
            next();
        } while (depth > outside || !end);
    }

    private void enter(RespValue value) {
        if (depth == open.length) {
            open = Arrays.copyOf(open, 2 * depth);
            places = Arrays.copyOf(places, 2 * depth);
        }
        open[depth] = value;
        places[depth++] = 0;
    }

    /** {@return the number of values in this one; -1 for a text or scalar} */
    private static int count(RespValue value) {
        if (value instanceof RespAggregate aggregate) {
            return aggregate.childCount();
        }
        return value instanceof RespAttributed ? value.attributes().size() + 1 : -1;
    }

    private static RespValue child(RespValue parent, int place) {
        if (parent instanceof RespAggregate aggregate) {
            return aggregate.child(place);
        }
        List<RespAggregate> groups = parent.attributes();
        return place < groups.size() ? groups.get(place) : parent.bare();
    }

    /** {@return whether two values have the same type and content} */
    static boolean equal(RespValue one, RespValue other) {
        ValueWalk a = new ValueWalk(one);
        ValueWalk b = new ValueWalk(other);
        while (a.next()) {
            b.next();
            if (!a.end && !sameHead(a.current, b.current)) {
                return false;
            }
        }
        return true;
    }

    private static boolean sameHead(RespValue a, RespValue b) {
        if (a == b) {
            return true;
        }
        if (count(a) < 0) {
            return a.equals(b);
        }
        if (a.type() != b.type() || count(a) != count(b)) {
            return false;
        }
        return a instanceof RespAggregate one
                ? b instanceof RespAggregate other && one.isStreamed() == other.isStreamed()
                : b instanceof RespAttributed;
    }

    static int hash(RespValue root) {
        int hash = 1;
        for (ValueWalk walk = new ValueWalk(root); walk.next(); ) {
            RespValue value = walk.current;
            if (walk.end) {
                continue;
            }
            int count = count(value);
            hash = 31 * hash
                    + (count < 0 ? value.hashCode() : 31 * count + value.type().wireByte());
        }
        return hash;
    }
}
