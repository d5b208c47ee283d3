package io.clusterwire.cli.bus;

import io.clusterwire.cli.capture.Stamp;
import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Output;
import io.clusterwire.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Prints the events of a timeline as sentences or as JSON. */
final class TimelineOutput {
    private static final int LISTED_NODES = 5;
    private static final int LISTED_RANGES = 6;
    private static final int SHORT_ID = 8;

    private final Output out;
    private final String file;
    private final boolean asJson;
    private final Map<String, Integer> nodesByName = new HashMap<>();

    TimelineOutput(Output out, String file, boolean asJson) {
        this.out = out;
        this.file = file;
        this.asJson = asJson;
    }

    void print(Stamp first, Stamp last, long frames, long cut, Collection<Member> members, List<Event> events) {
        members.forEach(member -> nodesByName.merge(member.name(), 1, Integer::sum));
        if (asJson) {
            events.forEach(event -> out.json(json -> write(event, json)));
            return;
        }
        String day = day(first);
        out.line((file.equals(Input.STANDARD_INPUT) ? "" : EscapedText.show(file) + ": ")
                + Counted.of(members.size(), "node") + ", " + Counted.of(frames, "frame") + " in "
                + seconds(last.since(first)) + " from " + day + " " + time(first) + " UTC");
        if (cut > 0) {
            out.line(Counted.of(cut, "frame") + " cut: their gossip, roles and slots are not visible");
        }
        for (Event event : events) {
            if (!day(event.stamp).equals(day)) {
                day = day(event.stamp);
                out.line(day);
            }
            out.line(time(event.stamp) + "  " + EscapedText.harmless(sentence(event)));
        }
        if (events.isEmpty()) {
            out.line("These frames show no failure, election or change of slots.");
        }
    }

    private String sentence(Event event) {
        String node = name(event.node);
        String other = name(event.other);
        String by = names(event.by);
        String epoch = event.epoch == null ? "" : " in epoch " + Long.toUnsignedString(event.epoch);
        String unheard = event.node != null && event.node.lastFrame == null ? ", silent in the whole capture," : "";
        return switch (event.kind) {
            case SILENT -> node + " goes silent after this frame";
            case REFUSES -> node + " refuses connections to its bus port";
            case BACK ->
                node
                        + (event.since.isEmpty()
                                ? " sends its first frame in the capture"
                                : " sends again" + durations(event));
            case SUSPECTED -> node + unheard + " is suspected (fail?) first by " + by.replaceFirst(", ", ", then by ");
            case FAIL -> node + " is declared FAIL by " + by;
            case FAIL_GOSSIP -> node + unheard + " has the flag fail in the gossip of " + by;
            case CLEARED -> node + " is no longer reported as failing by " + by;
            case CLUSTER_DOWN -> "cluster state fail at " + by;
            case CLUSTER_OK -> "cluster state ok again at " + by;
            case MANUAL_FAILOVER -> node + " asks " + other + " for a manual failover (MFSTART)";
            case PAUSED -> node + " pauses its clients";
            case VOTE_REQUEST -> node + " asks for votes" + epoch + (event.other == null ? "" : " to replace " + other);
            case VOTES -> node + " gets " + Counted.of(event.by.size(), "vote") + epoch + ": " + by;
            case VOTE_REFUSED -> node + " is refused a vote" + epoch + " by " + by + ": " + event.reason;
            case NO_VOTE -> "no vote for " + node + epoch + " seen from " + by;
            case PRIMARY -> node + " becomes a primary without slots";
            case SLOTS_TAKEN ->
                node + " takes " + slots(event.slots) + (event.other == null ? "" : " from " + other) + epoch
                        + until(event);
            case SLOTS_DROPPED -> node + " no longer claims " + slots(event.slots) + until(event);
            case STALE_CLAIM ->
                node + " claims " + slots(event.slots) + epoch + ", as " + other + " does in that or a later epoch";
            case FAILOVER ->
                node + " has replaced " + other + durations(event)
                        + (event.since.containsKey(Event.Kind.VOTE_REQUEST) ? "" : "; no request for votes seen");
            case UPDATE -> node + " is told (UPDATE) that " + other + " has " + slots(event.slots) + epoch;
            case REPLICA -> node + " becomes a replica of " + other;
            case MEET -> "MEET to bus address " + event.address + " from " + by;
            case FORGOTTEN -> node + " is forgotten by " + by;
            case ADDRESS -> node + " is reported at another address, " + event.address;
        };
    }

    private static String durations(Event event) {
        List<String> parts = new ArrayList<>();
        event.since.forEach((kind, nanos) -> {
            String step = switch (kind) {
                case SILENT -> "its last frame";
                case SUSPECTED -> "fail?";
                case FAIL -> "FAIL";
                case MANUAL_FAILOVER -> "MFSTART";
                default -> parts.isEmpty() ? "the request for votes" : "";
            };
            if (!step.isEmpty()) {
                parts.add(", " + seconds(nanos) + " after " + step);
            }
        });
        return String.join("", parts);
    }

    private static String until(Event event) {
        return event.last.equals(event.stamp) ? "" : ", in steps until " + time(event.last);
    }

    private static String slots(SlotSet slots) {
        return slots.isEmpty() || slots.rangeCount() > LISTED_RANGES
                ? slots.size() + " slots in " + slots.rangeCount() + " ranges"
                : (slots.size() == 1 ? "slot " : "slots ") + slots.toString(",");
    }

    private String names(Set<Member> members) {
        return members.stream().limit(LISTED_NODES).map(this::name).collect(Collectors.joining(", "))
                + (members.size() > LISTED_NODES ? " and " + (members.size() - LISTED_NODES) + " more" : "");
    }

    private String name(@Nullable Member member) {
        if (member == null) {
            return "an unidentified node";
        }
        boolean shared = nodesByName.getOrDefault(member.name(), 0) > 1;
        return member.name()
                + (shared ? " (" + member.id.substring(0, Math.min(SHORT_ID, member.id.length())) + ")" : "");
    }

    private static String day(Stamp stamp) {
        return stamp.toString().substring(0, 10);
    }

    private static String time(Stamp stamp) {
        return stamp.toString().substring(11, 23);
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }

    private void write(Event event, JsonGenerator json) {
        json.writeStartObject();
        json.writeStringProperty("file", file);
        event.stamp.write(json);
        json.writeStringProperty("event", code(event.kind));
        json.writeStringProperty("text", sentence(event));
        if (event.node != null) {
            json.writeName("node");
            write(event.node, json);
        }
        if (event.other != null) {
            json.writeName("other");
            write(event.other, json);
        }
        if (!event.by.isEmpty()) {
            json.writeArrayPropertyStart("by");
            for (Member member : event.by) {
                write(member, json);
            }
            json.writeEndArray();
        }
        if (event.epoch != null) {
            BusJson.unsigned(json, "epoch", event.epoch);
        }
        if (event.reason != null) {
            json.writeStringProperty("reason", event.reason);
        }
        if (!event.slots.isEmpty()) {
            json.writeStringProperty("slots", event.slots.toString(","));
        }
        if (event.address != null) {
            json.writeStringProperty("address", event.address.toString());
        }
        if (!event.since.isEmpty()) {
            json.writeObjectPropertyStart("microsSince");
            for (Map.Entry<Event.Kind, Long> step : event.since.entrySet()) {
                json.writeNumberProperty(code(step.getKey()), step.getValue() / 1000);
            }
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    private static void write(Member member, JsonGenerator json) {
        json.writeStartObject();
        json.writeStringProperty("id", member.id);
        json.writeStringProperty("address", member.name().equals(member.id) ? null : member.name());
        json.writeEndObject();
    }

    private static String code(Event.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
