package io.clusterwire.nodes.internal.dump.parse;

import io.clusterwire.nodes.ClusterInfo;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.internal.InfoText;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.notation.TextBlock;
import io.clusterwire.nodes.internal.dump.split.Listing;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a listing of CLUSTER INFO. */
final class InfoListing {
    /** The key of a line that may have something before it. */
    private static final Pattern KEY = Pattern.compile("(?:total_)?cluster_[a-z_]");

    private static final Pattern REMARK = Pattern.compile("<[-=]");

    private InfoListing() {}

    static ClusterInfo read(Listing listing, Problems problems) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < listing.size(); i++) {
            String line = REMARK.split(listing.line(i).text, 2)[0];
            Matcher key = KEY.matcher(line);
            text.append(line, listing.line(i).kind == LineKind.INFO && key.find() ? key.start() : 0, line.length())
                    .append('\n');
        }
        Line first = listing.line(0);
        if (first.writtenOut) {
            problems.add(Problem.QUOTED_TEXT, first.number, "", "", "the text without quotes");
        }
        if (first.verbatim) {
            problems.add(Problem.VERBATIM_PREFIX, first.number, "", "txt:", "the text without its format");
        }
        Problems found = Problems.collected();
        ClusterInfo info = InfoText.read(TextBlock.bytes(text.toString()), found);
        for (Problem problem : found.toList()) {
            problems.add(problem.atLine(listing.line(problem.line() - 1).number));
        }
        return info;
    }
}
