package io.clusterwire.nodes.internal.dump.split;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.dump.Dump;
import io.clusterwire.nodes.dump.Trouble;
import io.clusterwire.nodes.internal.Limit;
import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.lines.Omissions;
import io.clusterwire.nodes.internal.dump.split.Listing.Form;
import io.clusterwire.nodes.internal.dump.split.Listing.Notes;
import io.clusterwire.nodes.internal.dump.syntax.Passwords;
import io.clusterwire.nodes.internal.dump.syntax.SearchedText;
import io.clusterwire.nodes.internal.dump.syntax.TroubleLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Separates the listings of a section. Each line is looked at once and belongs to at most one listing.
 *
 * <p>A listing ends where lines of another form begin. It also ends where a node occurs again, or a second node is {@code myself}: then the
 * new listing begins after the last line before it that is not part of a listing, if there is one since the old listing began.
 * Without such a line, {@link JoinedViews} finds the place.
 */
public final class ListingSplitter {

    private final String name;
    private final List<Line> section;
    private final boolean anyInfo;
    private final List<Listing> listings = new ArrayList<>();
    private final Gap gap;

    /** The listing of the last line that belonged to one. */
    private @Nullable Listing open;

    /** Whether lines repeat nodes that were listed before. */
    private boolean repeating;

    /** The first line of the open listing after its last break, 0 if there was none; and the notes from that break. */
    private int breakAt;

    private Notes between = new Notes();

    /** The number of listings at the last check of a tool, which replaces the plans before it. */
    private int checked;

    /** The index at which the last raw reply begins. */
    private int lastRaw;

    private ListingSplitter(String name, List<Line> section, boolean anyInfo) {
        this.name = name;
        this.section = section;
        this.anyInfo = anyInfo;
        this.gap = new Gap(name);
    }

    /** The listings in their order; {@code anyInfo}: whether every {@code key:value} is known to be a line of CLUSTER INFO. */
    public static List<Listing> split(String name, List<Line> section, boolean anyInfo) {
        return new ListingSplitter(name, section, anyInfo).split();
    }

    private List<Listing> split() {
        for (int i = 0; i < section.size(); ) {
            Limit.LISTINGS.check(listings.size(), section.get(i).number);
            i = take(i);
        }
        Notes pending = gap.atEnd(followsRaw());
        if (open != null) {
            open.notes.addAll(between);
            open.notes.addAll(pending);
        } else if (!pending.troubles().isEmpty() || !pending.ignored().isEmpty()) {
            listings.add(new Listing(Form.NONE, pending));
        }
        List<Listing> separated = new ArrayList<>();
        FilteredListings filtered = new FilteredListings();
        for (Listing each : JoinedViews.rejoin(listings)) {
            List<Listing> replies = each.divide(JoinedViews.starts(each), name);
            filtered.mark(replies);
            separated.addAll(replies);
        }
        return separated;
    }

    /** Takes the line at an index of the section, or a reply that begins there. Returns the index of the next. */
    private int take(int index) {
        Line line = section.get(index);
        LineKind kind = line.kind;
        if (line.dropped > 0) {
            gap.addDropped(line);
        }
        if (gap.isEmpty() && open != null && ListingEnds.continuesLastLine(open, line)) {
            open.add(line.with(line.text, LineKind.NODE_REST));
            return index + 1;
        }
        if (Omissions.isMark(line)) {
            gap.addOmission(section, index, open);
        }
        NodeReply reply = NodeReply.at(section, index);
        if (reply != null) {
            start(Form.NODE_REPLY);
            current().add(line);
            current().reply = reply;
            return index + reply.lines();
        }
        switch (kind) {
            case NODE, NODE_REST, NODE_PART, VARS -> node(line, kind);
            case MEMBER, MEMBER_DETAIL, MEMBER_SUMMARY -> member(line, kind);
            case CHECK_BEGIN, PLAN_BEGIN -> begin(line, kind);
            case INFO -> info(line);
            case TTY, JSON, CSV, RESP, CLIENT, TABLE -> {
                return reply(index, Form.valueOf(kind.name()));
            }
            case TEXT -> {
                return text(index);
            }
            case TROUBLE -> {
                return trouble(index);
            }
            default -> other(line, kind);
        }
        return index + 1;
    }

    private void node(Line line, LineKind kind) {
        if (open == null || open.form != Form.NODES) {
            start(Form.NODES);
        }
        add(line, kind == LineKind.NODE);
    }

    private void member(Line line, LineKind kind) {
        if (repeating) {
            return;
        }
        if (open == null || open.form != Form.TOOL || (kind == LineKind.MEMBER_SUMMARY && open.hasEntries)) {
            start(Form.TOOL);
        }
        add(line, kind == LineKind.MEMBER);
        current().hasEntries |= kind == LineKind.MEMBER;
    }

    private void info(Line line) {
        if (open == null
                || open.form != Form.INFO
                || ((!gap.isEmpty() || open.line(0).text.contains("cluster_state"))
                        && line.text.contains("cluster_state"))) {
            start(Form.INFO);
        }
        add(line, false);
        if (TroubleLine.isTrouble(new SearchedText(line.text))) {
            current().notes.add(TroubleLine.read(line.text.strip(), line.number));
        }
    }

    /** Starts a list of nodes: their current or their planned state. */
    private void begin(Line line, LineKind kind) {
        repeating = false;
        Listing before = open;
        boolean summary = before != null && before.form == Form.TOOL && !before.hasEntries;
        if (!summary || kind == LineKind.PLAN_BEGIN) {
            start(Form.TOOL);
        }
        current().plan = kind == LineKind.PLAN_BEGIN;
        if (kind == LineKind.CHECK_BEGIN) {
            List<Listing> recent = listings.subList(Math.max(0, checked - 1), listings.size());
            recent.removeIf(each -> each.plan);
            recent.forEach(each -> each.notes.removeTroubles(Trouble.Kind.NOT_JOINED));
            checked = listings.size();
            Headings.address(line.text, current().notes);
        }
    }

    private int reply(int index, Form form) {
        int end = ListingEnds.end(section, index, form);
        if (form == Form.TTY && !ListingEnds.isTopology(section, index, end)) {
            for (int i = index; i < end; i++) {
                gap.addText(section.get(i), open);
            }
            return end;
        }
        start(form);
        for (int i = index; i < end; i++) {
            current().add(section.get(i));
        }
        return end;
    }

    private int raw(int index) {
        if (followsRaw() && RawLines.mayBeMixed(section, lastRaw, index)) {
            Line line = section.get(index);
            String found = Passwords.quote(line.text.strip());
            String expected = Headings.ADVICE + "; an entry can be in the wrong reply";
            gap.report(new Problem(Dump.MISSING_HEADING, line.number, "", found, expected));
        }
        lastRaw = index;
        return reply(index, Form.RAW);
    }

    private int text(int index) {
        Line line = section.get(index);
        if (RawEntries.begins(section, index)) {
            return raw(index);
        }
        if (open != null && gap.isEmpty() && ListingEnds.continuesWithText(open, section, index)) {
            current().add(line);
        } else if (anyInfo && ListingEnds.KEY_OF_INFO.matcher(line.text.strip()).matches()) {
            info(line);
        } else {
            gap.addText(line, open);
        }
        return index + 1;
    }

    /** A line that reports trouble; if it ends in a colon, the next line says which. */
    private int trouble(int index) {
        Line line = section.get(index);
        String text = line.text.strip();
        boolean continues = text.endsWith(" error:") && index + 1 < section.size();
        if (continues) {
            text += " " + section.get(index + 1).text.strip();
        }
        gap.addTrouble(TroubleLine.read(new String(text.getBytes(ISO_8859_1), UTF_8), line.number), open);
        return continues ? index + 2 : index + 1;
    }

    private void other(Line line, LineKind kind) {
        repeating = kind == LineKind.REPEAT_BEGIN || (repeating && kind != LineKind.COMMAND);
        gap.addOther(line, open);
    }

    private void start(Form form) {
        if (open != null) {
            open.notes.addAll(between);
            open.end();
        }
        Listing listing = new Listing(form, gap.beforeListing(form == Form.RAW || followsRaw()));
        listings.add(listing);
        open = listing;
        between = new Notes();
        breakAt = 0;
    }

    private boolean followsRaw() {
        return open != null && open.form == Form.RAW;
    }

    private Listing current() {
        return Objects.requireNonNull(open);
    }

    /** Adds a line to the open listing, or to a new one if it repeats a node of it. */
    private void add(Line line, boolean isNode) {
        if (!gap.isEmpty() && current().size() > 0) {
            current().notes.addAll(between);
            between = gap.beforeListing(false);
            breakAt = current().size();
            current().noteNodes();
        }
        gap.close();
        if (isNode && current().repeats(line)) {
            split(breakAt);
        }
        current().add(line);
    }

    private void split(int first) {
        Listing before = current();
        Listing after = new Listing(before.form, between);
        before.moveTo(after, first);
        listings.add(after);
        open = after;
        between = new Notes();
        breakAt = 0;
    }
}
