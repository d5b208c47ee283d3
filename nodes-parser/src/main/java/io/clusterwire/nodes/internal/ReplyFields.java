package io.clusterwire.nodes.internal;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.Problem;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespType;
import io.clusterwire.resp.RespValue;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.internal.Escaped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks members of a reply. An invalid member is reported with the place that the reader has set, and null or -1 is returned; the
 * caller then leaves the part out.
 */
public final class ReplyFields {
    private static final int LAST_SLOT = SlotHash.SLOT_COUNT - 1;

    private final Problems problems;
    private final IdCheck ids;
    private String part = "reply";
    private int number;
    private int node;

    public ReplyFields(Problems problems) {
        this.problems = problems;
        ids = new IdCheck(problems, true);
    }

    /** Names the part that is read next, such as {@code entry 3}, and within it a node, both from 1; 0 for none. */
    public void at(String part, int number, int node) {
        this.part = part;
        this.number = number;
        this.node = node;
    }

    /** Names another node of the same part, from 1; 0 for none. */
    public void atNode(int number) {
        node = number;
    }

    private String place() {
        return part + (number > 0 ? " " + number : "") + (node > 0 ? ", node " + node : "");
    }

    public void report(String code, String field, RespValue found, String expected) {
        problems.add(problem(code, field, found, expected));
    }

    private Problem problem(String code, String field, RespValue found, String expected) {
        return problem(code, field, found, describe(found), expected);
    }

    /** A problem of a value that has the right type, so that {@code found} must describe its content. */
    public Problem problem(String code, String field, RespValue value, String found, String expected) {
        return new Problem(code, problems.lineOf(value), place() + ", " + field, found, expected);
    }

    /** Reports what a strict reader accepts, because servers can send it. */
    public void reportUnusual(String code, String field, RespValue found, String expected) {
        reportUnusual(problem(code, field, found, expected));
    }

    public void reportUnusual(Problem problem) {
        if (!problems.isStrict()) {
            report(problem);
        }
    }

    public void report(Problem problem) {
        problems.add(problem);
    }

    public void reportMissing(String field) {
        problems.add(Problem.BAD_REPLY, 0, place(), "", field);
    }

    /** A value for a message: texts quoted, everything else by its type, since it may be large. */
    private static String describe(RespValue found) {
        RespValue bare = found.bare();
        if (bare instanceof RespText text) {
            byte[] bytes = text.toByteArray();
            return Escaped.of(bytes, 0, bytes.length);
        }
        return bare instanceof RespScalar ? bare.toString() : bare.type().toString();
    }

    /** The elements of an array or set. */
    public @Nullable List<RespValue> list(RespValue value, String field) {
        if (value.bare() instanceof RespAggregate all && !all.isPairs() && all.type() != RespType.PUSH) {
            return all.children();
        }
        report(Problem.BAD_REPLY, field, value, "an array");
        return null;
    }

    /** Reads each element of a reply, which messages call {@code element}, and leaves out those for which {@code reader} returns null. */
    public <T> List<T> elements(RespValue reply, String element, Function<RespValue, @Nullable T> reader) {
        List<RespValue> elements = list(reply, "reply");
        List<T> read = new ArrayList<>();
        for (int i = 0; elements != null && i < elements.size(); i++) {
            at(element, i + 1, 0);
            T value = reader.apply(elements.get(i));
            if (value != null) {
                read.add(value);
            }
        }
        return read;
    }

    /** The members of a map or of an array of keys and values, by key; null, after a report, for anything else. Newer releases have more keys. */
    public @Nullable Map<String, RespValue> members(RespValue value, String field) {
        List<RespValue> pairs = pairs(value, field);
        if (pairs == null) {
            return null;
        }
        Map<String, RespValue> members = new LinkedHashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            String key = text(pairs.get(i), "key");
            RespValue earlier = key == null ? null : members.put(key, pairs.get(i + 1));
            if (earlier != null && !earlier.equals(pairs.get(i + 1))) {
                report(Problem.BAD_REPLY, "key", pairs.get(i), "one value for each key");
            }
        }
        return members;
    }

    /** Alternating keys and values, of a map (RESP3) or a flat array (RESP2). */
    public @Nullable List<RespValue> pairs(RespValue value, String field) {
        if (value.bare() instanceof RespAggregate all
                && all.type() != RespType.PUSH
                && all.children().size() % 2 == 0) {
            return all.children();
        }
        report(Problem.BAD_REPLY, field, value, "a map, or an array of keys and values");
        return null;
    }

    /** The text of a string; null if it is missing or, after a report, anything else. */
    public @Nullable String text(@Nullable RespValue value, String field) {
        if (value == null) {
            return null;
        }
        if (value.bare() instanceof RespText text && !text.isError() && text.type() != RespType.BIG_NUMBER) {
            return text.text();
        }
        report(Problem.BAD_REPLY, field, value, "a string");
        return null;
    }

    /** As {@link #text}, but empty for a null. */
    public @Nullable String textOrNull(@Nullable RespValue value, String field) {
        return value != null && value.isNull() ? "" : text(value, field);
    }

    /** A whole number of at most {@code max}, as integer or, as 7.0.0 has slots, as text; 0 if it is missing, -1 after a report. */
    public long number(@Nullable RespValue value, String field, long max) {
        if (value == null) {
            return 0;
        }
        RespValue bare = value.bare();
        long number;
        if (bare instanceof RespScalar scalar && scalar.type() == RespType.INTEGER) {
            number = scalar.longValue();
        } else if (bare instanceof RespText text && !text.isError()) {
            number = Numbers.unsigned(text.text()).orElse(-1);
        } else {
            report(Problem.BAD_REPLY, field, value, "an integer");
            return -1;
        }
        if (number < 0 || number > max) {
            report(Problem.BAD_NUMBER, field, value, "0.." + max);
            return -1;
        }
        return number;
    }

    public int port(@Nullable RespValue value, String field) {
        return (int) number(value, field, MAX_PORT);
    }

    /** A node id; null if it is missing or, after a report, no string. */
    public @Nullable NodeId id(@Nullable RespValue value) {
        if (value == null) {
            return null;
        }
        if (!(value.bare() instanceof RespText text) || text.isError()) {
            report(Problem.BAD_REPLY, "id", value, "a string");
            return null;
        }
        byte[] bytes = text.toByteArray();
        if (NodeIds.isWellFormed(bytes, 0, bytes.length)) {
            ids.addUsual();
        } else {
            Problem problem = problem(Problem.BAD_NODE_ID, "id", value, "40 characters of 0-9 and a-z");
            ids.addOther(bytes, 0, bytes.length, problem);
        }
        return NodeId.of(bytes);
    }

    public @Nullable SlotRange slots(RespValue first, RespValue last) {
        long from = number(first, "first slot", Long.MAX_VALUE);
        long to = number(last, "last slot", Long.MAX_VALUE);
        if (from < 0 || to < 0) {
            return null;
        }
        if (from > LAST_SLOT || to > LAST_SLOT) {
            report(Problem.SLOT_OUT_OF_RANGE, "slots", from > LAST_SLOT ? first : last, "0..16383");
            return null;
        }
        if (from > to) {
            report(Problem.SLOT_RANGE_REVERSED, "slots", first, "at most " + to);
            return null;
        }
        return new SlotRange((int) from, (int) to);
    }
}
