package io.clusterwire.nodes.internal.dump.notation;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;
import static io.clusterwire.nodes.internal.dump.notation.FlatFields.METADATA;
import static io.clusterwire.nodes.internal.dump.notation.FlatFields.OF_LINK;
import static io.clusterwire.nodes.internal.dump.notation.FlatFields.OF_NODE;
import static io.clusterwire.nodes.internal.dump.notation.FlatFields.OF_SHARD;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Replies that {@code redis-cli --raw} and {@code --csv} print without their nesting: the elements one after another, an empty array or null
 * as an empty element. The shape of the elements shows where an array ends.
 *
 * <pre>
 * slots    = *( slot slot 1*node )
 * node     = host port                                   ; 3.0
 *          / host port id                                ; 3.2 to 6.2
 *          / host port id ( empty / 1*( name value ) )   ; 7.0 and later
 * shards   = *( "slots" ( empty / *slot ) "nodes" *( 1*( name value ) ) [ "id" value ] )
 * links    = *( 6( name value ) )
 * </pre>
 *
 * <p>A field that a later release adds may have several elements as its value. It ends at the next known name, node or
 * entry. Where its elements could also be the rest of a damaged node, they are reported. In raw output, every new
 * field is reported.
 */
public final class FlatReply {
    private static final int MAX_SLOT = 16383;

    /** The members that each node has. */
    private enum Members {
        ADDRESS,
        ID,
        METADATA
    }

    private final FlatTokens tokens;
    private final Problems problems;
    /** The slots of the entries so far. */
    private final BitSet listed = new BitSet();
    /** Where new fields of CLUSTER SLOTS begin that are not names with one value each. */
    private final List<Integer> unclear = new ArrayList<>();
    /** The names of the new fields of CLUSTER SLOTS so far. */
    private final Set<String> newNames = new HashSet<>();

    private int at;

    public FlatReply(FlatTokens tokens, Problems problems) {
        this.tokens = tokens;
        this.problems = problems;
    }

    /** The reply with its nesting. */
    public RespValue read() {
        return switch (tokens.text(0)) {
            case "slots", "nodes" -> shards();
            case "direction", "create-time" -> links();
            default -> slots();
        };
    }

    private RespValue slots() {
        List<RespValue> best = List.of();
        int furthest = -1;
        for (Members members : Members.values()) {
            at = 0;
            listed.clear();
            List<RespValue> entries = slots(members);
            if (at > furthest) {
                furthest = at;
                best = entries;
            }
        }
        if (at == furthest) { // Only the last attempt reads metadata.
            unclear.forEach(this::reportUnclear);
        }
        if (furthest < tokens.size()) {
            tokens.report(furthest, problems, Problem.BAD_REPLY, "the next part of CLUSTER SLOTS");
        }
        return RespAggregate.of(RespType.ARRAY, false, best);
    }

    /** Entries until the end, or until the first place that is none; {@link #at} is left there. */
    private List<RespValue> slots(Members members) {
        List<RespValue> entries = new ArrayList<>();
        while (isEntry(members)) {
            listed.set(slot(at), Math.max(slot(at), slot(at + 1) + 1));
            List<RespValue> entry = new ArrayList<>(List.of(number(), number()));
            do {
                entry.add(node(members));
            } while (!isEntry(members) && isNode(at, members));
            entries.add(RespAggregate.of(RespType.ARRAY, false, entry));
        }
        return entries;
    }

    private boolean isEntry(Members members) {
        return isNumber(at, MAX_SLOT) && isNumber(at + 1, MAX_SLOT) && isNode(at + 2, members);
    }

    private boolean isNode(int index, Members members) {
        if (!isAddress(index)) {
            return false;
        }
        boolean id = FlatTokens.isId(tokens.text(index + 2));
        if (members != Members.METADATA) {
            return id == (members == Members.ID);
        }
        String next = tokens.text(index + 3);
        return id && (next.isEmpty() || METADATA.contains(next) || isNewMetadata(index + 3));
    }

    /** A hostname can be a number. If it is the endpoint of a node, the metadata begins with the field {@code ip}. */
    private boolean isAddress(int index) {
        return isNumber(index + 1, MAX_PORT)
                && (!isNumber(index, Integer.MAX_VALUE)
                        || (FlatTokens.isId(tokens.text(index + 2))
                                && tokens.text(index + 3).equals("ip")));
    }

    private boolean isAddressAndId(int index) {
        return isAddress(index) && FlatTokens.isId(tokens.text(index + 2));
    }

    private boolean isNewMetadata(int index) {
        // An empty value at the very end is a blank line, which a listing does not keep.
        boolean hasValue = index + 1 < tokens.size() || newNames.contains(tokens.text(index));
        return FlatTokens.isName(tokens.text(index)) && hasValue && !isAddressAndId(index);
    }

    private RespValue node(Members members) {
        boolean named = FlatTokens.isName(tokens.text(at));
        List<RespValue> node = new ArrayList<>(List.of(text(), number()));
        if (members != Members.ADDRESS) {
            node.add(text());
        }
        if (members == Members.METADATA) {
            node.add(metadata(named));
        }
        return RespAggregate.of(RespType.ARRAY, false, node);
    }

    /** Reads the metadata of a node. It is {@code named} if its host, such as {@code redis-0}, looks like a field. */
    private RespValue metadata(boolean named) {
        List<RespValue> metadata = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        boolean empty = tokens.text(at).isEmpty();
        skipEmpty();
        while (true) {
            if (METADATA.contains(tokens.text(at)) && at + 1 < tokens.size()) {
                seen.add(tokens.text(at));
                metadata.addAll(List.of(text(), text()));
            } else if (!empty && isNewMetadata(at) && !(named && isCutOffNode(at))) {
                addNewMetadata(metadata, seen);
            } else {
                break;
            }
        }
        return RespAggregate.of(RespType.ARRAY, false, metadata);
    }

    /** Whether the listing ends with a host and a port. A new field would be on earlier nodes too. */
    private boolean isCutOffNode(int index) {
        return index + 2 == tokens.size() && isAddress(index) && !newNames.contains(tokens.text(index));
    }

    /** Reads new fields up to the next known name, node or entry. Keeps them if each is a name with one value. */
    private void addNewMetadata(List<RespValue> metadata, Set<String> seen) {
        int end = at + 2;
        while (end < tokens.size()
                && !(METADATA.contains(tokens.text(end)) && !seen.contains(tokens.text(end)))
                && !isAddressAndId(end)
                && !isEntryOfOtherSlots(end)) {
            end++;
        }
        boolean pairs = (end - at) % 2 == 0;
        for (int i = at; i < end && pairs; i += 2) {
            pairs = FlatTokens.isName(tokens.text(i)) && seen.add(tokens.text(i));
            newNames.add(tokens.text(i));
        }
        if (!pairs) {
            unclear.add(at);
            at = end;
        }
        while (at < end) {
            tokens.reportNewField(at, problems);
            metadata.addAll(List.of(text(), text()));
        }
    }

    /** Two numbers before a node can also be the end of an array. They are slots if no earlier entry has the first. */
    private boolean isEntryOfOtherSlots(int index) {
        return isNumber(index, MAX_SLOT)
                && isNumber(index + 1, MAX_SLOT)
                && isAddressAndId(index + 2)
                && slot(index) <= slot(index + 1)
                && !listed.get(slot(index));
    }

    private int slot(int index) {
        return Integer.parseInt(tokens.text(index));
    }

    private void reportUnclear(int index) {
        tokens.report(index, problems, Problem.BAD_REPLY, "a field with one value; redis-cli --json shows the nesting");
    }

    private RespValue shards() {
        List<RespValue> shards = new ArrayList<>();
        while (at < tokens.size()) {
            List<RespValue> shard = new ArrayList<>();
            Set<String> seen = new HashSet<>();
            while (at < tokens.size() && !seen.contains(tokens.text(at))) {
                String key = tokens.text(at);
                if (isNewField(OF_NODE) && !OF_SHARD.contains(key) && !OF_SHARD.contains(tokens.text(at + 1))) {
                    skipNewField(OF_NODE, OF_SHARD::contains);
                    continue;
                }
                seen.add(key);
                RespValue name = text();
                switch (key) {
                    case "slots" -> shard.addAll(List.of(name, shardSlots()));
                    case "nodes" -> shard.addAll(List.of(name, shardNodes()));
                    case "id" -> shard.addAll(List.of(name, text()));
                    default -> tokens.report(at - 1, problems, Problem.BAD_REPLY, "slots, nodes or id");
                }
            }
            shards.add(RespAggregate.of(RespType.ARRAY, false, shard));
        }
        return RespAggregate.of(RespType.ARRAY, false, shards);
    }

    private RespValue shardSlots() {
        List<RespValue> slots = new ArrayList<>();
        if (isNewField(OF_SHARD)) {
            tokens.report(at++, problems, Problem.BAD_REPLY, "a slot");
        }
        skipEmpty();
        while (isNumber(at, Integer.MAX_VALUE)) {
            slots.add(number());
        }
        if (!slots.isEmpty() && isNewField(OF_SHARD) && isNumber(at - 1, MAX_SLOT) && hidesRangeAbove(slot(at - 1))) {
            reportUnclear(at);
        }
        return RespAggregate.of(RespType.ARRAY, false, slots);
    }

    /** Whether what looks like a new field could be a stray line before further ranges, which ascend. */
    private boolean hidesRangeAbove(int lastSlot) {
        for (int i = at; i < tokens.size() && !OF_SHARD.contains(tokens.text(i)); i++) {
            if (isNumber(i, MAX_SLOT) && isNumber(i + 1, MAX_SLOT) && slot(i) > lastSlot) {
                return true;
            }
        }
        return false;
    }

    private RespValue shardNodes() {
        List<RespValue> nodes = new ArrayList<>();
        while (at < tokens.size() && !isShardKey()) {
            nodes.add(pairs(OF_NODE));
        }
        return RespAggregate.of(RespType.ARRAY, false, nodes);
    }

    /** Whether the next key is one of a shard, not of a node: an id is the shard's if no other member of a node follows it. */
    private boolean isShardKey() {
        String key = tokens.text(at);
        if (!key.equals("id")) {
            return OF_SHARD.contains(key);
        }
        int next = at + 2;
        while (next < tokens.size() && !OF_SHARD.contains(tokens.text(next)) && !OF_NODE.contains(tokens.text(next))) {
            next++;
        }
        String after = tokens.text(at + 2);
        boolean cutOff = at + 3 == tokens.size()
                && !after.isEmpty()
                && OF_NODE.stream().anyMatch(name -> name.startsWith(after));
        return !cutOff && !OF_NODE.contains(tokens.text(next));
    }

    private RespValue links() {
        List<RespValue> links = new ArrayList<>();
        while (at < tokens.size()) {
            links.add(pairs(OF_LINK));
        }
        return RespAggregate.of(RespType.ARRAY, false, links);
    }

    /** The known names and their values until a name occurs again, or until a key of a shard. */
    private RespValue pairs(Set<String> known) {
        List<RespValue> pairs = new ArrayList<>();
        Set<String> seen = new LinkedHashSet<>();
        boolean inShard = known.equals(OF_NODE);
        while (at < tokens.size() && !seen.contains(tokens.text(at)) && !(inShard && isShardKey())) {
            if (known.contains(tokens.text(at))) {
                seen.add(tokens.text(at));
                pairs.add(text());
                pairs.add(text()); // The readers accept numbers as text, and a zone or a hostname can be a number.
            } else if (isNewField(known)) {
                // Only the first name starts the next node or link. A map inside the field may repeat the others.
                String first = seen.stream().findFirst().orElse("id");
                skipNewField(
                        known,
                        name -> name.equals(first)
                                || (known.contains(name) && !seen.contains(name))
                                || (inShard && OF_SHARD.contains(name)));
            } else {
                tokens.report(at++, problems, Problem.BAD_REPLY, "the name of a member");
            }
        }
        return RespAggregate.of(RespType.ARRAY, false, pairs);
    }

    private boolean isNewField(Set<String> known) {
        return FlatTokens.isName(tokens.text(at)) && !known.contains(tokens.text(at));
    }

    /** Skips a name and at least one element. Reports the field if a known name with a value is skipped with it. */
    private void skipNewField(Set<String> known, Predicate<String> isEnd) {
        int start = at;
        boolean hidesMember = false;
        for (at += 2; at < tokens.size() && !isEnd.test(tokens.text(at)); at++) {
            hidesMember |= known.contains(tokens.text(at - 1));
        }
        if (hidesMember) {
            reportUnclear(start);
        } else {
            tokens.reportNewField(start, problems);
        }
    }

    /** Skips what an empty array is printed as. */
    private void skipEmpty() {
        at += tokens.text(at).isEmpty() ? 1 : 0;
    }

    private boolean isNumber(int index, int max) {
        String token = tokens.text(index);
        return token.matches("[0-9]{1,18}") && (max == Integer.MAX_VALUE || Long.parseLong(token) <= max);
    }

    private RespValue number() {
        RespValue number = RespScalar.of(Long.parseLong(tokens.text(at)));
        return problems.locate(number, tokens.line(at++));
    }

    private RespValue text() {
        RespValue text = RespText.of(RespType.BULK_STRING, TextBlock.bytes(tokens.text(at)));
        return problems.locate(text, tokens.line(at++));
    }
}
