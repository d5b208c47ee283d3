package io.clusterwire.nodes.internal.dump.split;

import io.clusterwire.nodes.internal.dump.lines.Line;
import io.clusterwire.nodes.internal.dump.lines.LineKind;
import io.clusterwire.nodes.internal.dump.split.NodeReply.Subject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads INFO keyspace, INFO memory, and the run, stranded keys, probes and changes that the collect script prints. */
public final class UsageReply {
    private static final Pattern DATABASE = Pattern.compile("(db[0-9]{1,9}):(keys=([0-9]{1,12})(?:,\\S*+)?)");
    private static final Pattern MEMORY = Pattern.compile(
            "((?:used_memory|maxmemory|total_system_memory|mem_|allocator_|active_defrag|lazyfree|number_of_)[a-z_]*+):(\\S++)");
    private static final Pattern STRANDED = Pattern.compile("(stranded_keys):([0-9]{1,18})");
    private static final Pattern PROBE = Pattern.compile("([a-z_]++):(\\S*+)");

    private static final Pattern CHANGE = Pattern.compile("(?!slots_changed:[0-9,-]*+\\S)([a-z_]++):(\\S*+)");

    /** Kvrocks has further fields before and after the databases, such as {@code sequence}. */
    private static final Pattern KEYSPACE =
            Pattern.compile("(?!used_memory|stranded_keys)(db[0-9]{1,9}(?=:keys=[0-9])|[a-z_]{3,60}+):(\\S++)");

    /** Dumps of format 2 and 3 have the reply of Kvrocks, which lacks {@code used_memory}, after this warning. */
    private static final Pattern REJECTED_MEMORY =
            Pattern.compile("\\[WARNING] \\S++ did not answer INFO memory: # Memory");

    private UsageReply() {}

    /** The reply that begins at an index of a section; null if none does. */
    static @Nullable NodeReply at(List<Line> section, int index) {
        LineKind kind = section.get(index).kind;
        if (kind != LineKind.TEXT && kind != LineKind.TROUBLE) {
            return null;
        }
        String first = section.get(index).text.strip();
        if (kind == LineKind.TROUBLE) {
            return REJECTED_MEMORY.matcher(first).matches() ? read(Subject.MEMORY, MEMORY, section, index) : null;
        }
        if (first.equals("# Keyspace")) {
            return read(Subject.KEYSPACE, KEYSPACE, section, index);
        }
        if (first.startsWith("db0:keys=")) {
            return read(Subject.KEYSPACE, DATABASE, section, index);
        }
        if (first.equals("# Memory") || first.startsWith("used_memory:")) {
            return read(Subject.MEMORY, MEMORY, section, index);
        }
        if (first.equals("# Run")) {
            return read(Subject.RUN, PROBE, section, index);
        }
        if (first.equals("# Probes")) {
            return read(Subject.PROBES, PROBE, section, index);
        }
        if (first.equals("# Changes")) {
            return read(Subject.CHANGES, CHANGE, section, index);
        }
        return first.startsWith("stranded_keys:") ? read(Subject.STRANDED, STRANDED, section, index) : null;
    }

    private static @Nullable NodeReply read(Subject subject, Pattern field, List<Line> section, int index) {
        Map<String, String> values = new LinkedHashMap<>();
        boolean hasHeading = section.get(index).text.contains("# ");
        int end = hasHeading ? index + 1 : index;
        for (; end < section.size() && !beginsOtherReply(section.get(end), subject); end++) {
            Matcher line = field.matcher(section.get(end).text.strip());
            if (!line.matches() || values.putIfAbsent(line.group(1), line.group(2)) != null) {
                break;
            }
        }
        return end == index ? null : new NodeReply(subject, values, end - index);
    }

    /** CLUSTER INFO and INFO replication have fields of the same form as those of INFO keyspace. */
    private static boolean beginsOtherReply(Line line, Subject subject) {
        return subject == Subject.KEYSPACE && line.kind != LineKind.TEXT;
    }

    /** The number of keys in all databases of INFO keyspace. */
    public static long keys(Map<String, String> keyspace) {
        return keyspace.entrySet().stream()
                .map(field -> DATABASE.matcher(field.getKey() + ":" + field.getValue()))
                .filter(Matcher::matches)
                .mapToLong(line -> Long.parseLong(line.group(3)))
                .sum();
    }
}
