package io.clusterwire.resp.internal;

import java.util.Arrays;

/**
 * The open values of a reply, each with the number of children that are still to come: aggregates, attributes and streamed strings.
 *
 * <p>Attributes and pushes are not children of the aggregate that they arrive in.
 */
public final class Nesting {
    /** Added to the type byte of a value that ends with an END token. */
    private static final int STREAMED = 0x80;

    /** Missing children of a value without a count: an odd number, which distinguishes keys from values. */
    private static final long UNCOUNTED = (1L << 48) + 1;

    private long[] outer = new long[8];
    private int depth;

    /** Type byte of the innermost open value; 0 if none is open. */
    private int type;

    private long missing = UNCOUNTED;

    /** Depth inside the outermost open push; 0, or more than {@link #depth}, if none is open. */
    private int pushDepth;

    public void reset() {
        depth = 0;
        type = 0;
        missing = UNCOUNTED;
        pushDepth = 0;
    }

    public int depth() {
        return depth;
    }

    /** {@return whether a token that started at depth {@code before} belongs to a push} */
    public boolean isInPush(int before) {
        return pushDepth > 0 && Math.max(before, depth) >= pushDepth;
    }

    /** {@return whether the innermost open value ends with an END token} */
    public boolean isStreamed() {
        return type > STREAMED;
    }

    /** {@return whether the innermost open value is a streamed map with a key that has no value} */
    public boolean lacksValue() {
        return type == ('%' | STREAMED) && missing % 2 == 0;
    }

    /** Opens a value with one or more children. */
    public void open(int newType, long children) {
        push(newType, children);
        if (newType == '>' && pushDepth == 0) {
            pushDepth = depth;
        }
    }

    /** Opens a value that ends with an END token. */
    public void openStreamed(int newType) {
        push(newType | STREAMED, UNCOUNTED);
    }

    /** Opens such a value, whose header and some children have been read elsewhere. */
    public void continueStreamed(int newType, int children) {
        openStreamed(newType);
        missing -= 1L + children;
    }

    private void push(int newType, long children) {
        if (pushDepth > depth) {
            pushDepth = 0;
        }
        if (depth == outer.length) {
            outer = Arrays.copyOf(outer, 2 * depth);
        }
        outer[depth++] = missing << Byte.SIZE | type;
        type = newType;
        // The header itself will be counted too.
        missing = children + 1;
    }

    /** Closes the innermost open value. */
    public void close() {
        long before = outer[--depth];
        type = (int) before & 0xff;
        missing = before >>> Byte.SIZE;
    }

    /** Excludes the current token from {@link #childEnded}. */
    public void keepMissing() {
        missing++;
    }

    /**
     * Counts the current token as a child, and closes every counted value that is complete with it.
     *
     * @return whether the last one is an attribute, which describes the next value
     */
    public boolean childEnded() {
        return --missing == 0 && closeComplete();
    }

    private boolean closeComplete() {
        do {
            int closed = type;
            close();
            if (closed == '|' || closed == '>') {
                return closed == '|';
            }
        } while (--missing == 0);
        return false;
    }
}
