package io.clusterwire.nodes.reply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.SlotMigration;
import io.clusterwire.nodes.SlotStats;
import io.clusterwire.nodes.command.ClusterCommands;
import io.clusterwire.nodes.command.SlotCommands;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespWriter;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import io.clusterwire.slot.SlotSet;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replies are shortened from those of Valkey 9.1.0 and Redis 8.8.0. */
class MigrationsAndStatsTest {
    private static final NodeId A = NodeId.parse("a".repeat(40));
    private static final NodeId B = NodeId.parse("b".repeat(40));
    private static final SlotSet SLOTS = SlotSet.parse("0-5 9");
    private static final String VALKEY = "*[%{'name' => 'm', 'operation' => 'EXPORT', 'slot_ranges' => '0-5 9-9',"
            + " 'target_node' => 'B', 'source_node' => 'A', 'create_time' => :7, 'state' => 'success', 'message' => ''}]";
    private static final String REDIS = "*[*['id', 'm', 'slots', '0-5 9-9', 'source', 'A', 'dest', 'B', 'operation',"
            + " 'import', 'state', 'canceled', 'last_error', 'by request', 'end_time', :-1, 'future', *[]]]";

    private static RespValue reply(String notation) {
        return RespValue.parse(notation.replace("'A'", "'" + A + "'")
                .replace("'B'", "'" + B + "'")
                .replaceAll("'([^']*)'", "\\$\"$1\""));
    }

    @Test
    void shouldReadTheMigrationsOfBothServers() {
        SlotMigration valkey = ReplyReader.MIGRATIONS.read(reply(VALKEY)).get(0);
        SlotMigration redis = ReplyReader.MIGRATIONS.read(reply(REDIS)).get(0);
        assertThat(valkey).isEqualTo(new SlotMigration("m", false, SLOTS, A, B, "success", "", valkey.fields()));
        assertThat(redis)
                .isEqualTo(new SlotMigration("m", true, SLOTS, A, B, "canceled", "by request", redis.fields()));
        assertThat(valkey.fields()).containsEntry("create_time", "7");
        assertThat(redis.fields()).containsEntry("end_time", "-1");
        assertThat(ReplyReader.MIGRATIONS
                        .read(reply(REDIS.replace("'A'", "'\\x00\\x00'")))
                        .get(0)
                        .source())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "success, true, false, false",
        "completed, true, false, false",
        "failed, false, true, false",
        "cancelled, false, false, true",
        "canceled, false, false, true",
        "handoff, false, false, false"
    })
    void shouldKnowTheFinalStates(String state, boolean succeeded, boolean failed, boolean cancelled) {
        SlotMigration read = ReplyReader.MIGRATIONS
                .read(reply(VALKEY.replace("success", state)))
                .get(0);
        assertThat(List.of(read.hasSucceeded(), read.hasFailed(), read.isCancelled()))
                .containsExactly(succeeded, failed, cancelled);
    }

    @ParameterizedTest
    @CsvSource({"9-9, 9-16384, bad-slot", "EXPORT, SWAP, bad-reply", "state, phase, bad-reply"})
    void shouldLeaveOutAMigrationThatItCannotRead(String old, String changed, String code) {
        Reading<List<SlotMigration>> reading = ReplyReader.MIGRATIONS.readLenient(reply(VALKEY.replace(old, changed)));
        assertThat(reading.value()).isEmpty();
        assertThat(reading.problems().get(0).code()).isEqualTo(code);
    }

    @Test
    void shouldReadSlotStats() {
        Reading<List<SlotStats>> reading = ReplyReader.SLOT_STATS.readLenient(
                reply(
                        "*[*[:9, *['key-count', :1, 'cpu-usec', :60]], *[:0, %{'new' => :2, 'rate' => ,0.5}], *[:16384, %{}], *[:1]]"));
        assertThat(reading.value()).extracting(SlotStats::slot).containsExactly(9, 0);
        assertThat(reading.value().get(0).metrics()).containsExactly(entry("key-count", 1L), entry("cpu-usec", 60L));
        assertThat(reading.value().get(1).metric("new")).hasValue(2);
        assertThat(reading.value().get(1).metric(SlotStats.KEY_COUNT)).isEmpty();
        assertThat(reading.problems())
                .extracting(Problem::code)
                .containsExactly(Problem.BAD_REPLY, Problem.SLOT_OUT_OF_RANGE, Problem.BAD_REPLY);
    }

    @Test
    void shouldWriteTheCommandsOfEachServer() {
        SlotCommands valkey = new SlotCommands(ServerVersion.valkey(9, 0, 0));
        SlotCommands redis = new SlotCommands(ServerVersion.redis(8, 4, 0));
        assertThat(words(out -> valkey.migrateSlots(out, SLOTS, B)))
                .isEqualTo("MIGRATESLOTS SLOTSRANGE 0 5 9 9 NODE " + B);
        assertThat(words(valkey::migrationStatus)).isEqualTo("GETSLOTMIGRATIONS");
        assertThat(words(valkey::cancelMigrations)).isEqualTo("CANCELSLOTMIGRATIONS");
        assertThat(words(out -> redis.importSlots(out, SLOTS))).isEqualTo("MIGRATION IMPORT 0 5 9 9");
        assertThat(words(redis::migrationStatus)).isEqualTo("MIGRATION STATUS ALL");
        assertThat(words(redis::cancelMigrations)).isEqualTo("MIGRATION CANCEL ALL");
        ClusterCommands stats = new ClusterCommands(ServerVersion.redis(8, 2, 0));
        assertThat(words(out -> stats.slotStats(out, new SlotRange(1, 2)))).isEqualTo("SLOT-STATS SLOTSRANGE 1 2");
        assertThat(words(out -> stats.topSlots(out, SlotStats.CPU_USEC, 3)))
                .isEqualTo("SLOT-STATS ORDERBY cpu-usec LIMIT 3 DESC");

        List<Consumer<RespWriter>> refused = List.of(
                out -> redis.migrateSlots(out, SLOTS, B),
                out -> valkey.importSlots(out, SLOTS),
                out -> valkey.migrateSlots(out, SlotSet.EMPTY, B),
                new SlotCommands(ServerVersion.valkey(8, 9, 0))::migrationStatus,
                new SlotCommands(ServerVersion.redis(8, 2, 0))::cancelMigrations,
                out -> stats.topSlots(out, SlotStats.KEY_COUNT, 0),
                out -> new ClusterCommands(ServerVersion.redis(8, 0, 0)).slotStats(out, new SlotRange(1, 2)));
        refused.forEach(command -> assertThatIllegalArgumentException().isThrownBy(() -> words(command)));
    }

    /** The words after CLUSTER. */
    private static String words(Consumer<RespWriter> command) {
        ByteBuf bytes = Unpooled.buffer();
        RespWriter out = new RespWriter().wrap(bytes);
        command.accept(out);
        out.finish();
        return bytes.toString(UTF_8)
                .replaceAll("(\r\n)?[*$]\\d+\r\n", " ")
                .strip()
                .replaceFirst("CLUSTER ", "");
    }
}
