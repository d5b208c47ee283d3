package io.clusterwire.nodes.internal;

import io.clusterwire.nodes.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Judges the node ids of one reply. Compatible servers use words and numbers as ids, so a strict reader accepts those
 * if no id has the usual form. Beside a usual id, they are damage. A lenient reader always lists them.
 */
public final class IdCheck {
    private final Problems problems;
    private boolean acceptsWords;
    /** The problem of the first id that was accepted as a word. */
    private @Nullable Problem deferred;

    public IdCheck(Problems problems, boolean acceptsWords) {
        this.problems = problems;
        this.acceptsWords = acceptsWords && problems.isStrict();
    }

    /** Notes an id that is {@linkplain NodeIds#isWellFormed well-formed}. */
    public void addUsual() {
        acceptsWords = false;
        if (deferred != null) {
            problems.add(deferred);
        }
    }

    /** Notes any other id, {@code bytes[from..to)}, with the problem to report if it is not accepted. */
    public void addOther(byte[] bytes, int from, int to, Problem problem) {
        if (!acceptsWords || !isWord(bytes, from, to)) {
            problems.add(problem);
        } else if (deferred == null) {
            deferred = problem;
        }
    }

    /** Other characters are damage, such as the file name that grep puts before each line. */
    private static boolean isWord(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            byte c = bytes[i];
            boolean joins = i > from && (c == '-' || c == '.');
            if (c < 0 || !(Character.isLetterOrDigit(c) || c == '_' || joins)) {
                return false;
            }
        }
        return to > from;
    }
}
