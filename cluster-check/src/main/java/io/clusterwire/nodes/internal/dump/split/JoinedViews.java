package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.split.Listing.Form;
import io.clusterwire.nodes.internal.dump.split.ViewLines.Part;
import io.clusterwire.nodes.internal.dump.syntax.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Separates replies of CLUSTER NODES, or copies of nodes.conf, that have no line between them.
 *
 * <p>A reply has one {@code myself} and repeats no id. That leaves one division if all replies have the same members.
 * Otherwise, the division with the fewest {@linkplain Part#oddities oddities} is chosen. If several are equally good,
 * the doubtful lines go to the larger view, and are reported. If those lines own slots, a wrong guess would show an
 * outage, so the two views stay joined. A listing that is less odd as a whole is one damaged view.
 *
 * <p>It also undoes a cut at a stray line, and recognises lines that were pasted twice. Without either rule, such text
 * can hide an outage.
 */
final class JoinedViews {
    /** The search ends after so many steps, plus {@link #STEPS_PER_NODE}; the views then stay joined. */
    private static final int STEPS = 2_000_000;

    private static final int STEPS_PER_NODE = 32;

    /** A place between two nodes, with the best division of the nodes before it. */
    private static final class Cut {
        /** The index of the node after it. */
        final int at;

        @Nullable
        Cut previous;

        int oddities;
        /** The sum of the squared sizes of the views, which grows if a larger view gets a doubtful line. */
        long squares;
        /** The range of the previous cuts that give equally few oddities. */
        int earliest;

        int latest;

        Cut(int at) {
            this.at = at;
        }

        /** Offers a view that starts at an earlier cut. The offers come in ascending order. */
        void offer(Cut from, int odditiesOfView) {
            int total = from.oddities + odditiesOfView;
            long sum = from.squares + (long) (at - from.at) * (at - from.at);
            boolean isBetter = previous == null || total < oddities;
            earliest = isBetter ? from.at : earliest;
            latest = isBetter || total == oddities ? from.at : latest;
            if (isBetter || (total == oddities && sum > squares)) {
                previous = from;
                oddities = total;
                squares = sum;
            }
        }
    }

    private final Listing listing;
    private final ViewLines nodes;
    /** The nodes with the flag {@code myself}. */
    private final int[] selves;

    private JoinedViews(Listing listing) {
        this.listing = listing;
        nodes = new ViewLines(listing);
        selves = IntStream.range(0, nodes.size()).filter(nodes::isMyself).toArray();
    }

    /** The index of the first line of each view but the first. Adds a problem to the listing where that is a guess. */
    static List<Integer> starts(Listing listing) {
        boolean isFiltered =
                listing.form == Form.NODES && listing.line(0).invocation.hasFilterOfLoop();
        if (!isFiltered && (listing.form != Form.NODES || !hasMyselfTwice(listing))) {
            return List.of();
        }
        JoinedViews views = new JoinedViews(listing);
        List<Integer> starts = isFiltered ? views.ofExcerpts() : views.ofReplies();
        return starts.stream().map(views.nodes::lineIndex).toList();
    }

    /**
     * Joins listings that a line inside a reply has separated. If replies have no line between them, such a line looks
     * like a heading. It is none if the listings around it are less odd when they are divided elsewhere.
     */
    static List<Listing> rejoin(List<Listing> listings) {
        List<Listing> result = new ArrayList<>();
        int first = 0;
        for (int end = 1; end <= listings.size(); end++) {
            if (end == listings.size() || !mayContinue(listings.get(end - 1), listings.get(end))) {
                result.addAll(leastOdd(listings.subList(first, end)));
                first = end;
            }
        }
        return result;
    }

    private static boolean mayContinue(Listing before, Listing after) {
        return before.form == Form.NODES
                && after.form == Form.NODES
                && before.line(0).invocation.line() == after.line(0).invocation.line()
                && !after.line(0).invocation.hasFilterOfLoop()
                && (before.hasRepeats() || after.hasRepeats());
    }

    private static List<Listing> leastOdd(List<Listing> pieces) {
        int apart = pieces.size() < 2
                ? 0
                : pieces.stream()
                        .mapToInt(piece -> new JoinedViews(piece).fewestOddities())
                        .sum();
        if (apart == 0) {
            return pieces;
        }
        Listing whole = Listing.join(pieces);
        Cut last = new JoinedViews(whole).bestDivision();
        return last != null && last.oddities < apart ? List.of(whole) : pieces;
    }

    /** Those of the best division. If none fits, that counts too. */
    private int fewestOddities() {
        Cut last = bestDivision();
        return last != null ? last.oddities : nodes.part(0, nodes.size()).oddities() + 1;
    }

    private static boolean hasMyselfTwice(Listing listing) {
        int count = 0;
        for (int i = 0; i < listing.size() && count < 2; i++) {
            count += listing.line(i).isMyself() ? 1 : 0;
        }
        return count == 2;
    }

    /** A filter can remove {@code myself}. Excerpts without it are separated only if their members are equal. */
    private List<Integer> ofExcerpts() {
        List<Integer> ends = new ArrayList<>(List.of(0));
        for (int end = 0; end < nodes.size(); ) {
            end = nodes.reach(end);
            ends.add(end);
        }
        boolean isEachLineAView = selves.length == nodes.size();
        if (selves.length > 1 && selves.length == ends.size() - 1 && !isEachLineAView) {
            return ofReplies();
        }
        List<Integer> starts = new ArrayList<>();
        for (int i = 1; i + 1 < ends.size(); i++) {
            if (isEachLineAView || nodes.haveSameMembers(ends.get(i - 1), ends.get(i), ends.get(i + 1))) {
                starts.add(ends.get(i));
            } else {
                reportDoubt(ends.get(i));
            }
        }
        return starts;
    }

    private List<Integer> ofReplies() {
        if (selves.length < 2) {
            return List.of();
        }
        Cut last = bestDivision();
        int odditiesAsOne = nodes.part(0, nodes.size()).oddities();
        if (last == null || last.oddities > odditiesAsOne) {
            if (odditiesAsOne > 0) {
                reportDoubt(selves[1]);
            }
            return List.of();
        }
        Cut[] cuts = new Cut[selves.length + 1];
        int count = cuts.length;
        for (Cut cut = last; cut != null; cut = cut.previous) {
            cuts[--count] = cut;
        }
        List<Integer> starts = new ArrayList<>();
        for (int view = 1; view < selves.length; view++) {
            int at = cuts[view].at;
            Cut end = cuts[view + 1];
            Part doubtful = nodes.part(end.earliest, end.latest);
            boolean staysJoined = doubtful.slots() > 0 || isRepeatedText(view, cuts[view - 1].at, at, end.at);
            // No finding depends on which of two members has a handshake, unless they know hardly any other.
            boolean isHarmless = doubtful.members() == 0
                    && nodes.part(cuts[view - 1].at, end.earliest).members() > 2
                    && nodes.part(end.latest, end.at).members() > 2;
            if (staysJoined || (end.earliest < end.latest && !isHarmless)) {
                reportDoubt(end.earliest);
            }
            if (!staysJoined) {
                starts.add(at);
            }
        }
        return starts;
    }

    /** Whether a view and the one before it are one reply with lines that were pasted twice, not two of one node. */
    private boolean isRepeatedText(int view, int first, int second, int end) {
        if (!nodes.isSameNode(selves[view - 1], selves[view]) || nodes.haveSameMembers(first, second, end)) {
            return false;
        }
        Part one = nodes.part(first, second);
        Part other = nodes.part(second, end);
        return one.slots() != other.slots()
                || one.oddities() + other.oddities() > 0
                || Math.min(second - first, end - second) == 1
                || overlaps(selves[view - 1], selves[view] - selves[view - 1], first, end);
    }

    /** Whether a node is in a run of {@code length} nodes that is directly followed by a copy of itself. */
    private boolean overlaps(int node, int length, int first, int end) {
        int from = node;
        while (from > first && text(from - 1).equals(text(from - 1 + length))) {
            from--;
        }
        int to = node;
        while (to + length < end && text(to).equals(text(to + length))) {
            to++;
        }
        return to - from >= length;
    }

    private String text(int node) {
        return listing.line(nodes.lineIndex(node)).text;
    }

    /** The cut after the last node; null if no division fits, or if the search takes too long. */
    private @Nullable Cut bestDivision() {
        if (selves.length == 0) {
            return null;
        }
        int[] earliest = earliestStarts();
        long steps = STEPS + (long) STEPS_PER_NODE * nodes.size();
        List<Cut> starts = List.of(new Cut(0));
        for (int view = 0; view < selves.length; view++) {
            int firstEnd = earliest[view + 1];
            int lastEnd = view + 1 < selves.length ? selves[view + 1] : nodes.size();
            List<Cut> ends =
                    IntStream.rangeClosed(firstEnd, lastEnd).mapToObj(Cut::new).toList();
            for (Cut start : starts) {
                Part part = nodes.part(start.at, start.at);
                for (int next = start.at; next < lastEnd && part.accepts(next); next++, steps--) {
                    part.add(next);
                    if (next + 1 >= firstEnd) {
                        ends.get(next + 1 - firstEnd).offer(start, part.oddities());
                    }
                }
                if (steps < 0) {
                    return null;
                }
            }
            starts = ends.stream().filter(cut -> cut.previous != null).toList();
        }
        return starts.isEmpty() ? null : starts.get(0);
    }

    /** For each view, the first node at which it can start if the later views are to fit; then the number of nodes. */
    private int[] earliestStarts() {
        int[] earliest = new int[selves.length + 1];
        earliest[selves.length] = nodes.size();
        for (int view = selves.length - 1; view > 0; view--) {
            earliest[view] = Math.max(selves[view - 1] + 1, nodes.reachBack(earliest[view + 1]));
        }
        return earliest;
    }

    private void reportDoubt(int node) {
        Line line = listing.line(nodes.lineIndex(node));
        String expected = Headings.ADVICE + "; a node can be in the wrong view";
        listing.notes.ignore(new Problem(Dump.MISSING_HEADING, line.number, "", Passwords.quote(line.text), expected));
    }
}
