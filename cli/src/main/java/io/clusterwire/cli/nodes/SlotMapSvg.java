package io.clusterwire.cli.nodes;

import io.clusterwire.cli.console.Counted;
import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.check.Finding;
import io.clusterwire.nodes.check.Finding.Severity;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes a slot map as one SVG picture: the state, the grid with a list of problems next to it, then the shards with their replicas. */
final class SlotMapSvg {
    private static final int HEADER = 72;
    private static final int PANEL = SlotGrid.WIDTH + 30;
    private static final int WIDTH = PANEL + 520;
    private static final int LINE = 18;
    /** Maximum number of shards in the panel; further ones are listed below the grid. */
    private static final int PANEL_LINES = (SlotGrid.HEIGHT - 40) / LINE;

    private static final int COLUMNS = 5;
    private static final int MOST_CHARACTERS = 70;

    /** A line of the panel: a swatch or none, and a text. */
    private record Line(String fill, String text, boolean bold, boolean alarm) {
        Line(String fill, String text, boolean bold) {
            this(fill, text, bold, false);
        }
    }

    private final SlotMap map;
    private final Markup out;
    private final SlotGrid grid;

    private SlotMapSvg(SlotMap map, Markup out) {
        this.map = map;
        this.out = out;
        this.grid = new SlotGrid(map, out);
    }

    /** Returns the picture as a separate file. */
    static String of(SlotMap map) {
        Markup out = new Markup();
        out.raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        write(map, out);
        return out.toString().replaceFirst("<svg ", "<svg xmlns=\"http://www.w3.org/2000/svg\" ");
    }

    /** Writes the picture as an element of an HTML page, where it needs no namespace. */
    static void write(SlotMap map, Markup out) {
        new SlotMapSvg(map, out).write();
    }

    private void write() {
        List<Line> lines = panelLines();
        boolean below = lines.size() + shardLines().size() > PANEL_LINES;
        if (!below) {
            lines.addAll(shardLines());
        }
        int rows = below ? Math.ceilDiv(map.owners().size(), COLUMNS) : 0;
        int height = HEADER + SlotGrid.HEIGHT + (below ? rows * LINE + 40 : 10);
        out.open(
                "svg",
                "viewBox",
                "0 0 " + WIDTH + " " + height,
                "width",
                WIDTH,
                "height",
                height,
                "font-family",
                "system-ui, sans-serif",
                "font-size",
                13);
        out.element("title", map.headline());
        out.raw("<style>.owner:focus path,.owner:hover path,.owner:target path{stroke:#000;stroke-width:3}</style>\n");
        grid.definitions();
        out.empty("rect", "width", WIDTH, "height", height, "fill", "#fff");
        header();
        out.open("g", "transform", "translate(0 " + HEADER + ")");
        grid.cells();
        out.close("g");
        for (int i = 0; i < lines.size(); i++) {
            line(lines.get(i), PANEL, HEADER + SlotGrid.TOP + 12 + i * LINE);
        }
        for (int i = 0; below && i < map.owners().size(); i++) {
            int x = 16 + i / rows * ((WIDTH - 16) / COLUMNS);
            SlotMap.Owner owner = map.owners().get(i);
            line(
                    lineOf(owner.node(), grid.fill(i), shortText(owner) + failedReplicas(owner)),
                    x,
                    HEADER + SlotGrid.HEIGHT + 30 + i % rows * LINE);
        }
        out.close("svg");
    }

    private void header() {
        String colour = switch (map.state()) {
            case DOWN -> "#c8102e";
            case DEGRADED, UNKNOWN -> "#8a5a00";
            case OK -> "#1b6e3c";
        };
        out.empty("rect", "width", 8, "height", HEADER - 12, "fill", colour);
        // A bold character is at most about 0.6 em wide on average.
        int size = Math.min(28, (WIDTH - 40) * 10 / (6 * map.headline().length()));
        out.element("text", map.headline(), "x", 20, "y", 32, "font-size", size, "font-weight", "bold", "fill", colour);
        out.element("text", map.origin() + ". " + map.summary(), "x", 20, "y", 54, "fill", "#333");
    }

    /** First the shards that are down with what could take over, then how often each finding occurs. */
    private List<Line> panelLines() {
        List<Line> lines = new ArrayList<>();
        List<SlotMap.Owner> down =
                map.owners().stream().filter(SlotMapSvg::isDown).toList();
        boolean unowned = !map.uncovered().isEmpty() && !map.isExcerpt();
        if (!map.uncovered().isEmpty() && map.isExcerpt()) {
            lines.add(new Line(
                    grid.fill(SlotMap.NOBODY), "not in the input: " + NodeNames.slots(map.uncovered()), false));
        }
        if (!down.isEmpty() || unowned) {
            boolean readable = !unowned && down.stream().allMatch(map::isReadOnly);
            lines.add(new Line("", readable ? "Served only for reads" : "Not served", true));
        }
        if (unowned) {
            lines.add(new Line(grid.fill(SlotMap.NOBODY), "no owner: " + NodeNames.slots(map.uncovered()), false));
        }
        for (SlotMap.Owner owner : down.subList(0, Math.min(8, down.size()))) {
            addShard(owner, lines);
        }
        if (down.size() > 8) {
            lines.add(new Line("", "and " + Counted.of(down.size() - 8, "more shard"), false));
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        Map<String, SlotSet> open = new HashMap<>();
        for (Finding finding : map.findings()) {
            if (finding.severity() != Severity.INFO) {
                String name = finding.severity().name().toLowerCase(Locale.ROOT) + " " + finding.code();
                if (finding.code().startsWith(Finding.OPEN_SLOT)) { // Both ends of a move report its slots.
                    counts.put(
                            name,
                            open.merge(name, finding.slots(), SlotSet::union).size());
                } else {
                    counts.merge(name, 1, Integer::sum);
                }
            }
        }
        if (!counts.isEmpty()) {
            lines.add(new Line("", "", false));
            lines.add(new Line("", "Findings", true));
        }
        counts.forEach((name, count) -> lines.add(new Line("", name + (count > 1 ? " (" + count + ")" : ""), false)));
        if (!map.open().isEmpty()) {
            lines.add(new Line("", "◆ an open slot: MIGRATING or IMPORTING", false));
        }
        lines.add(new Line("", "", false));
        return lines;
    }

    private static boolean isDown(SlotMap.Owner owner) {
        return owner.isDown() && owner.node().slotCount() > 0;
    }

    private List<Line> shardLines() {
        List<Line> lines = new ArrayList<>();
        List<SlotMap.Owner> others =
                map.owners().stream().filter(owner -> !isDown(owner)).toList();
        lines.add(new Line("", others.size() == map.owners().size() ? "Shards" : "Other shards", true));
        others.forEach(owner -> addShard(owner, lines));
        return lines;
    }

    private void addShard(SlotMap.Owner owner, List<Line> lines) {
        String slots = owner.node().slotCount() == 0
                ? "no slots"
                : "slots " + NodeNames.slots(owner.node().slots());
        lines.add(lineOf(owner.node(), grid.fill(owner.number() - 1), shortText(owner) + ", " + slots));
        for (ClusterNode replica : owner.replicas()) {
            lines.add(lineOf(
                    replica, "", "\u2003\u2003\u2003replica " + NodeNames.address(replica) + " " + health(replica)));
        }
        if (owner.replicas().isEmpty() && map.lacksReplica(owner)) {
            lines.add(new Line("", "\u2003\u2003\u2003no replica", false));
        }
    }

    private Line lineOf(ClusterNode node, String fill, String text) {
        return new Line(fill, text, false, !map.fault(node).isEmpty());
    }

    private String health(ClusterNode node) {
        return map.fault(node).isEmpty() ? "up" : map.fault(node);
    }

    private String failedReplicas(SlotMap.Owner owner) {
        long healthy = owner.replicas().stream()
                .filter(node -> health(node).equals("up"))
                .count();
        return healthy == 0 && map.lacksReplica(owner) ? ", no replica" : "";
    }

    private String shortText(SlotMap.Owner owner) {
        return (owner.number() + ": " + NodeNames.address(owner.node()) + " " + map.fault(owner.node())).strip();
    }

    private void line(Line line, int x, int y) {
        if (!line.fill().isEmpty()) {
            out.empty("rect", "x", x, "y", y - 11, "width", 20, "height", 13, "fill", line.fill(), "stroke", "#667");
        }
        String text =
                line.text().length() > MOST_CHARACTERS ? line.text().substring(0, MOST_CHARACTERS) + "…" : line.text();
        out.element(
                "text",
                text,
                "x",
                line.fill().isEmpty() ? x : x + 28,
                "y",
                y,
                "font-weight",
                line.bold() || line.alarm() ? "bold" : "normal",
                "fill",
                line.alarm() ? "#a00d24" : "#111");
    }
}
