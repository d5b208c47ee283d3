package io.clusterwire.nodes.internal.dump.lines;

import static io.clusterwire.nodes.internal.NodeIds.ID_LENGTH;

/** A line without what other programs put before it. Its text has one character for each byte. */
public final class Line {
    public final String text;
    public final LineKind kind;
    /** The number in the input, from 1. */
    public final int number;
    /** The last command before this line, or on it. */
    public final Invocation invocation;

    /** Whether it is the line of a node exactly as servers print it, without open slots. */
    public boolean regular;

    public boolean carriageReturn;
    /** Whether it ends in a {@code \n} that was written out. */
    public boolean writtenOut;
    /** Whether it begins with the {@code txt:} of a verbatim string whose length is not on the line before. */
    public boolean verbatim;
    /** The number of unrecognised lines before it that were not kept. */
    public int dropped;

    Line(String text, LineKind kind, int number, Invocation invocation) {
        this.text = text;
        this.kind = kind;
        this.number = number;
        this.invocation = invocation;
    }

    /** Whether the line of a node has the flag {@code myself}. A regular line is not searched, to save time. */
    public boolean isMyself() {
        return regular ? text.startsWith(" myself", text.indexOf(' ', ID_LENGTH + 1)) : text.contains(" myself");
    }

    /** Another text at the position of this line. */
    public Line with(String other) {
        return with(other, LineKind.of(other));
    }

    public Line with(String other, LineKind otherKind) {
        Line line = new Line(other, otherKind, number, invocation);
        line.carriageReturn = carriageReturn;
        line.writtenOut = writtenOut;
        line.verbatim = verbatim;
        return line;
    }
}
