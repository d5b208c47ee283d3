package io.clusterwire.it.operator;

import static io.clusterwire.it.operator.CollectScenario.nodes;

import io.clusterwire.it.operator.CollectScenario.Outcome;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.dump.DumpReader;
import io.clusterwire.nodes.dump.Observation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the library and each command say about one dump. */
record DumpOutputs(String state, Handbook.Result check, String json, String table, String map) {
    private static final Pattern STATE = Pattern.compile("(?m)(?:^|>|\"state\":\")(ok|degraded|down|unknown)[:\"]");

    /** A step that lets a node join. It has the risk of the script's MEET, whatever the node holds. */
    private static final Pattern JOIN =
            Pattern.compile("\"data-loss\",\"note\":\"(Let \\S+ meet|Bring \\S+ back as a replica) ");

    /** Reads a dump in every way. The map is written to {@code page}. */
    static DumpOutputs of(String dump, Path page) throws IOException {
        Map<String, Observation> views = new LinkedHashMap<>();
        DumpReader.observe(new ByteArrayInputStream(dump.getBytes(StandardCharsets.UTF_8)), null)
                .forEach(each -> views.put("#" + views.size(), each));
        nodes(dump, "map", "-o", page.toString());
        return new DumpOutputs(
                ClusterCheck.standard().diagnose(views).report().state().name().toLowerCase(Locale.ROOT),
                nodes(dump, "check"),
                nodes(dump, "check", "--format", "json").out(),
                nodes(dump, "show").out(),
                Files.readString(page));
    }

    /** How the outputs contradict each other or the ground truth; empty if they do not. */
    String fault(Outcome truth, boolean changesMembers) {
        if (!check.err().isEmpty()) {
            return "the dump is damaged: " + check.err();
        }
        if (!Stream.of(check.out(), json, table, map)
                .allMatch(text -> states(text).equals(Set.of(state)))) {
            return "the states differ";
        }
        if (state.equals("ok") && (json.contains("\"error\"") || json.contains("\"warning\""))) {
            return "ok with a warning or an error";
        }
        if (!truth.lostId().isEmpty() && !truth.missed() && (state.equals("ok") || showsAsUp(truth))) {
            return "the lost node seems to be up";
        }
        if (truth.writable()) {
            if (check.status() != 0 || state.equals("down") || marksSlots()) {
                return "a false alarm";
            }
            String steps = changesMembers ? JOIN.matcher(json).replaceAll("") : json;
            return steps.contains("\"data-loss\"") ? "a step can lose data" : "";
        }
        boolean served = (check.out() + table + map).contains("all slots are served")
                || table.contains("16384 of 16384 slots served");
        boolean right = check.status() == 1 ? !served : served && truth.missed();
        return right ? "" : "an outage passes";
    }

    private static Set<String> states(String text) {
        return STATE.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
    }

    private boolean marksSlots() {
        return map.contains(">Not served<") || map.contains(">Served only for reads<");
    }

    private boolean showsAsUp(Outcome truth) {
        return table.replaceAll(" +", " ").contains(truth.lostId().substring(0, 8) + " up")
                || map.contains("replica " + truth.lostAddress() + " up")
                || map.contains(truth.lostAddress() + ", slots");
    }
}
