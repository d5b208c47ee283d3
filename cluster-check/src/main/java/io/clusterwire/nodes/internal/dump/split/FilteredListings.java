package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.internal.dump.lines.Invocation;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.split.Listing.Form;
import io.clusterwire.nodes.internal.dump.syntax.CommandLine;
import io.clusterwire.nodes.internal.dump.syntax.ShellFilter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Marks the listings of a section that have passed through a filter: the first after its command, or each of a loop.
 */
final class FilteredListings {
    /** The filters whose first listing has been marked. */
    private final Set<ShellFilter> used = new HashSet<>();

    /** Takes the next listings that have no line between them. A listing can have the lines of several commands. */
    void mark(List<Listing> adjacent) {
        Set<ShellFilter> found = new HashSet<>();
        for (Listing listing : adjacent) {
            ShellFilter last = null;
            for (int i = 0; i < listing.size(); i++) {
                Invocation invocation = listing.line(i).invocation;
                ShellFilter filter = invocation.filter();
                if (filter != null && !filter.equals(last) && concerns(filter, invocation.command(), listing)) {
                    found.add(filter);
                    if (listing.form != Form.NODE_REPLY) {
                        listing.notes.ignore(filter.problem());
                    }
                }
                last = filter;
            }
        }
        used.addAll(found);
    }

    private boolean concerns(ShellFilter filter, CommandLine command, Listing listing) {
        boolean isFirst = !used.contains(filter);
        if (listing.form == Form.INFO || listing.form == Form.NODE_REPLY) {
            return isFirst && !filter.asksForListing();
        }
        boolean isOther = command.action() == CommandLine.Action.NODES && listing.form != Form.NODES;
        return isFirst || (filter.repeats() && !isOther && canHavePassed(listing, filter));
    }

    /** Nothing marks the end of a loop's output. But a node that its filter would have removed comes after that end. */
    private static boolean canHavePassed(Listing listing, ShellFilter filter) {
        return IntStream.range(0, listing.size())
                .mapToObj(listing::line)
                .allMatch(line -> line.kind != LineKind.NODE || filter.canPrint(line.text));
    }
}
