package io.clusterwire.nodes.dump;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.TopologyException;
import io.clusterwire.nodes.check.CheckReport.State;
import io.clusterwire.nodes.check.ClusterCheck;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.testing.Repetitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Listings as mail, chat and web pages damage them. Each case follows from its seed. No damaged listing of a broken
 * cluster may have the state {@code ok}.
 */
class DamagedListingProperties {
    private static final int SEEDS = Integer.getInteger("damage.seeds", Repetitions.of(100));
    private static final List<String> MARKS =
            List.of("**$0**", "*$0*", "__$0__", "_$0_", "`$0`", "<b>$0</b>", "~~$0~~");
    private static final List<String> REMARKS = List.of(
            " <-- down for 20 minutes", "<=== 7", " # since 3", " (restarted 2 times)", " ← 20", " this 1 is down");

    enum Damage {
        LINE_ENDS_AS_BLANKS,
        LINE_ENDS_REMOVED,
        EMPHASIS,
        REMARK,
        WRAPPED_AT_A_COLUMN,
        WRAPPED_AND_TRIMMED,
        WRAPPED_BETWEEN_WORDS,
        WRAPPED_ONCE,
        WRAPPED_AFTER_A_PREFIX,
        WRAPPED_WITH_EMPTY_LINES,
        LOOSE_BOLD,
        FILLED,
        LOST_ID,
        LOST_BEGINNING,
        LOST_FIELD,
        SIGN_IN_FLAGS;

        String apply(String text, Random random) {
            int width = 20 + random.nextInt(110);
            return switch (this) {
                case LINE_ENDS_AS_BLANKS -> text.replace('\n', ' ');
                case LINE_ENDS_REMOVED -> text.replace("\n", "");
                case EMPHASIS ->
                    once(
                            text,
                            any(List.of("\\S+", "fail\\??", "\\S*fail\\S*", ".+", "\\w*connected"), random),
                            any(MARKS, random),
                            random);
                case REMARK -> once(text, ".+", "$0" + any(REMARKS, random), random);
                case WRAPPED_AT_A_COLUMN -> text.replaceAll(".{" + width + "}(?=.)", "$0\n");
                case WRAPPED_AND_TRIMMED ->
                    WRAPPED_AT_A_COLUMN.apply(text, random).replaceAll(" *\n *", "\n");
                case WRAPPED_BETWEEN_WORDS -> text.replaceAll("(.{" + width + ",}?) ", "$1\n");
                case WRAPPED_ONCE -> once(text, ".(?=.)", "$0\n", random);
                case WRAPPED_AFTER_A_PREFIX -> WRAPPED_AT_A_COLUMN.apply(text.replaceAll(".+", "redis-1 | $0"), random);
                case WRAPPED_WITH_EMPTY_LINES ->
                    WRAPPED_AT_A_COLUMN.apply(text, random).replace("\n", "\n\n");
                case LOOSE_BOLD -> once(text, ",fail\\??", "**$0 **", random);
                case FILLED -> WRAPPED_BETWEEN_WORDS.apply(text.replace('\n', ' '), random);
                case LOST_ID -> once(text, "(?m)^\\w{40} ", "", random);
                case LOST_BEGINNING -> once(text, "(?m)^\\w{40} \\S+ ", "", random);
                case LOST_FIELD -> once(text, "\\S+@\\S+ |(?<=@16379 )[a-z,?]+ (?=- |\\w{40})", "", random);
                case SIGN_IN_FLAGS ->
                    once(text, "fail\\??", any(List.of("$0!", "[$0]", "**$0", "\"$0\"", " $0"), random), random);
            };
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "LOST_.*|SIGN_.*")
    void shouldReadTheSameNodes(Damage damage) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            String listing = listing(random, true);
            String text = damage.apply(listing, random);

            List<Dump> dumps = DumpReader.readAll(text.getBytes(UTF_8), null);

            assertThat(dumps).as(text).hasSize(1);
            assertThat(dumps.get(0).view()).as(text).contains(NodesTextReader.NODES.parse(listing));
            assertThat(dumps.get(0).hasUnreadText()).as(text).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldNeverCallABrokenClusterOk(Damage damage) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            String text = damage.apply(listing(random, true), random);
            for (int more = random.nextInt(3); more > 0; more--) {
                text = any(List.of(Damage.values()), random).apply(text, random);
            }

            assertThat(state(text)).as(text).isNotEqualTo(State.OK);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"' master -' | ' master,\"fail\"~-'", "12000 | 12000 *[77~->-0123456789abcdef]*"})
    void shouldNotDropMarkedWordsAtALineEnd(String healthy, String damaged) {
        assertThat(state(listing(new Random(1), false).replace(healthy, damaged.replace('~', '\n'))))
                .isNotEqualTo(State.OK);
    }

    @Test
    void shouldFindADamagedNodeThatNoSingleLineShows() {
        String rest = "slave 58cc9080a758e5a2f8\n568c37dace22d73ac901ea 0\n1760000000137 2 disconn\nected\n";

        assertThat(state(listing(new Random(1), false) + rest)).isEqualTo(State.UNKNOWN);
    }

    @Test
    void shouldCallTheSameClusterOkIfNothingIsBroken() {
        assertThat(state(listing(new Random(1), false))).isEqualTo(State.OK);
    }

    private static State state(String text) {
        Map<String, Observation> dumps = new LinkedHashMap<>();
        try {
            DumpReader.readAll(text.getBytes(UTF_8), null)
                    .forEach(dump -> dumps.put("view" + dumps.size(), Observation.of(dump)));
        } catch (TopologyException e) {
            return State.UNKNOWN;
        }
        return ClusterCheck.standard().diagnose(dumps).report().state();
    }

    /** Three shards with two replicas each, so that the loss of a line alone is no finding. One word shows what is broken. */
    private static String listing(Random random, boolean broken) {
        List<String> ids = Stream.generate(() -> id(random)).limit(9).toList();
        List<String> slots = List.of(" 0-5460 12000", " 5461-10922", " 10923-11999 12001-16383");
        int fault = broken ? random.nextInt(4) : -1;
        int faulty = fault == 3 ? 0 : 1 + random.nextInt(8);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            int own = i == faulty ? fault : -1;
            lines.add(ids.get(i) + " 10.0.0." + (i + 1) + ":6379@16379 " + (i == 0 ? "myself," : "")
                    + (i < 3 ? "master" : "slave")
                    + (own == 0 ? ",fail " : own == 1 ? ",fail? " : " ") + (i < 3 ? "-" : ids.get(i % 3))
                    + " 0 1760000000137 " + (i % 3 + 1)
                    + (own == 2 ? " disconnected" : " connected") + (i < 3 ? slots.get(i) : "")
                    + (own == 3 ? " [77->-" + ids.get(1) + "]" : "") + "\n");
        }
        Collections.shuffle(lines, random);
        return String.join("", lines);
    }

    private static String id(Random random) {
        byte[] bytes = new byte[20];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Replaces one of the matches, if there is any; {@code $0} is the match. */
    private static String once(String text, String regex, String replacement, Random random) {
        var matches = Pattern.compile(regex).matcher(text).results().toList();
        if (matches.isEmpty()) {
            return text;
        }
        var match = any(matches, random);
        return text.substring(0, match.start())
                + replacement.replace("$0", match.group())
                + text.substring(match.end());
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
