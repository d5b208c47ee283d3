package io.clusterwire.cli.nodes;

import io.clusterwire.slot.SlotHash;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws the slots as an SVG grid of 128 rows of 128, slot 0 at the top left. Slots that are not served are red and hatched; all others are pale, separated
 * by lines and numbered, so that nothing depends on colour.
 */
final class SlotGrid {
    static final int SIDE = 128;
    static final int CELL = 8;
    static final int LEFT = 50;
    static final int TOP = 18;
    static final int WIDTH = LEFT + SIDE * CELL + 2;
    static final int HEIGHT = TOP + SIDE * CELL + 2;

    /** Smaller areas that are not served get a thick edge, because they are easy to miss. */
    private static final int SMALL = 32;

    private static final String RED = "#c8102e";
    private static final String[] COLOURS = {"#e3ecf5", "#eef0df", "#e0efe9", "#f3ebe1", "#ebe5f1", "#f5f4ef", "#dfe8ea"
    };

    private final SlotMap map;
    private final Markup out;

    SlotGrid(SlotMap map, Markup out) {
        this.map = map;
        this.out = out;
    }

    /** The patterns that {@link #fill} refers to. */
    void definitions() {
        out.open("defs");
        pattern("down", "M0 8L8 0");
        pattern("nobody", "M0 0L8 8M0 8L8 0");
        out.close("defs");
    }

    private void pattern(String id, String hatching) {
        out.open("pattern", "id", id, "width", 8, "height", 8, "patternUnits", "userSpaceOnUse");
        out.empty("rect", "width", 8, "height", 8, "fill", RED);
        out.empty("path", "d", hatching, "stroke", "#fff", "stroke-width", 1.2, "fill", "none");
        out.close("pattern");
    }

    /** The fill of an owner's slots: red and hatched if they are not served. */
    String fill(int owner) {
        if (owner == SlotMap.NOBODY) {
            return map.isExcerpt() ? "#fff" : "url(#nobody)";
        }
        return map.owners().get(owner).isDown() ? "url(#down)" : COLOURS[owner % COLOURS.length];
    }

    /** The grid; each owner is a group that a keyboard can reach. */
    void cells() {
        axes();
        List<StringBuilder> paths = new ArrayList<>();
        for (int i = 0; i <= map.owners().size(); i++) {
            paths.add(new StringBuilder());
        }
        for (int row = 0; row < SIDE; row++) {
            row(row, paths);
        }
        for (int i = 0; i < map.owners().size(); i++) {
            SlotMap.Owner owner = map.owners().get(i);
            if (!paths.get(i).isEmpty()) {
                boolean small = owner.isDown() && owner.node().slotCount() < SMALL;
                group("owner-" + owner.number(), owner.description(), fill(i), paths.get(i), small);
            }
        }
        StringBuilder bare = paths.get(map.owners().size());
        if (!bare.isEmpty()) {
            String description =
                    (map.isExcerpt() ? "Not in the input: " : "No owner: ") + NodeNames.slots(map.uncovered());
            group(
                    "uncovered",
                    description,
                    fill(SlotMap.NOBODY),
                    bare,
                    !map.isExcerpt() && map.uncovered().size() < SMALL);
        }
        out.empty("path", "d", borders(), "stroke", "#445", "stroke-width", 0.8, "fill", "none");
        numbers();
        marks();
    }

    private void axes() {
        out.open("g", "font-size", 10, "fill", "#555", "aria-hidden", "true");
        for (int i = 0; i < SIDE; i += 8) {
            int y = TOP + i * CELL + CELL;
            out.element("text", String.valueOf(i * SIDE), "x", LEFT - 10, "y", y, "text-anchor", "end");
            if (i % 16 == 0) {
                out.element("text", "+" + i, "x", LEFT + i * CELL, "y", TOP - 5);
            }
        }
        out.close("g");
    }

    private void group(String id, String description, String fill, StringBuilder path, boolean edged) {
        out.open("g", "id", id, "class", "owner", "tabindex", 0, "role", "img", "aria-label", description);
        out.element("title", description);
        out.empty("path", "d", path, "fill", fill, "stroke", edged ? RED : "none", "stroke-width", edged ? 5 : 0);
        out.close("g");
    }

    /** Adds each run of one owner to that owner's path, and marks rows in which slots are not served at the left edge. */
    private void row(int row, List<StringBuilder> paths) {
        int column = 0;
        boolean marked = false;
        while (column < SIDE) {
            int owner = owner(row, column);
            int end = column + 1;
            while (end < SIDE && owner(row, end) == owner) {
                end++;
            }
            paths.get(owner == SlotMap.NOBODY ? map.owners().size() : owner)
                    .append('M')
                    .append(LEFT + column * CELL)
                    .append(' ')
                    .append(TOP + row * CELL)
                    .append('h')
                    .append((end - column) * CELL)
                    .append('v')
                    .append(CELL)
                    .append('h')
                    .append((column - end) * CELL)
                    .append('z');
            if (!marked && fill(owner).startsWith("url")) {
                out.empty("rect", "x", LEFT - 7, "y", TOP + row * CELL, "width", 5, "height", CELL, "fill", RED);
                marked = true;
            }
            column = end;
        }
    }

    private int owner(int row, int column) {
        return map.ownerOf(row * SIDE + column);
    }

    /** Lines around the grid and between cells of different owners. */
    private String borders() {
        StringBuilder path = new StringBuilder();
        path.append("M" + LEFT + " " + TOP + "h" + SIDE * CELL + "v" + SIDE * CELL + "h-" + SIDE * CELL + "z");
        for (int row = 0; row < SIDE; row++) {
            for (int column = 0; column < SIDE; column++) {
                int x = LEFT + column * CELL;
                int y = TOP + row * CELL;
                if (column > 0 && owner(row, column) != owner(row, column - 1)) {
                    path.append('M').append(x).append(' ').append(y).append('v').append(CELL);
                }
                if (row > 0 && owner(row, column) != owner(row - 1, column)) {
                    path.append('M').append(x).append(' ').append(y).append('h').append(CELL);
                }
            }
        }
        return path.toString();
    }

    private void numbers() {
        out.open("g", "text-anchor", "middle", "pointer-events", "none", "aria-hidden", "true");
        int slot = 0;
        while (slot < SlotHash.SLOT_COUNT) {
            int owner = map.ownerOf(slot);
            int end = slot + 1;
            while (end < SlotHash.SLOT_COUNT && map.ownerOf(end) == owner) {
                end++;
            }
            if (owner != SlotMap.NOBODY) {
                number(map.owners().get(owner), slot, end);
            }
            slot = end;
        }
        out.close("g");
    }

    /** The owner's number in the middle of the rows that it has to itself, or on its longest run if that is long enough. */
    private void number(SlotMap.Owner owner, int from, int end) {
        String text = String.valueOf(owner.number());
        int firstRow = Math.ceilDiv(from, SIDE);
        int rows = end / SIDE - firstRow;
        if (rows >= 3) {
            int size = Math.min(40, rows * CELL - 8);
            int y = TOP + firstRow * CELL + rows * CELL / 2;
            label(owner, text, LEFT + SIDE * CELL / 2, y + size / 3, size);
            return;
        }
        int best = from;
        int length = 0;
        for (int start = from; start < end; start = (start / SIDE + 1) * SIDE) {
            int run = Math.min(end, (start / SIDE + 1) * SIDE) - start;
            if (run > length) {
                best = start;
                length = run;
            }
        }
        if (length * CELL >= text.length() * 6 + 4) {
            label(
                    owner,
                    text,
                    LEFT + (best % SIDE) * CELL + length * CELL / 2,
                    TOP + best / SIDE * CELL + CELL - 1,
                    CELL);
        }
    }

    private void label(SlotMap.Owner owner, String text, int x, int y, int size) {
        if (owner.isDown()) {
            int halo = size > CELL ? 8 : 3;
            out.element(
                    "text",
                    text,
                    "x",
                    x,
                    "y",
                    y,
                    "font-size",
                    size,
                    "font-weight",
                    "bold",
                    "stroke",
                    "#fff",
                    "stroke-width",
                    halo,
                    "stroke-linejoin",
                    "round",
                    "paint-order",
                    "stroke");
        } else {
            out.element("text", text, "x", x, "y", y, "font-size", size, "fill", "#556");
        }
    }

    /** A black diamond over each open slot. */
    private void marks() {
        for (SlotMap.Open open : map.open()) {
            int x = LEFT + open.slot() % SIDE * CELL + CELL / 2;
            int y = TOP + open.slot() / SIDE * CELL + CELL / 2;
            out.open("g", "class", "open", "tabindex", 0, "role", "img", "aria-label", open.description());
            out.element("title", open.description());
            out.empty("path", "d", "M" + x + " " + (y - 7) + "l7 7l-7 7l-7-7z", "fill", "#000", "stroke", "#fff");
            out.close("g");
        }
    }
}
