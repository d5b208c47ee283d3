package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterwire.it.operator.Handbook.Result;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.slot.HashTag;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts that move keys look at the data of both nodes first. The source is the primary of slot 0. */
@Tag("release-only")
class MovePreflightIT {
    private static final String OUTAGE = "--allow=outage";
    private static final String DATA_LOSS = "--allow=data-loss";

    @TempDir
    private Path folder;

    private Incidents incidents;
    private Handbook handbook;
    private TestNode source;
    private TestNode target;

    private void start(boolean severalDatabases) throws IOException {
        Programs.cli();
        incidents = new Incidents(false, severalDatabases);
        handbook = new Handbook(incidents, folder);
        source = incidents.primary(0);
        target = incidents.primary(1);
    }

    @AfterEach
    void stop() throws IOException {
        if (incidents != null) {
            incidents.close();
        }
    }

    /** Writes 30 keys, moves 12 of them, and cancels the move. */
    private List<String> strand(int database, int from, int to, int slot) {
        List<String> keys = incidents.write(database, slot, 30, 0);
        incidents.interruptMove(from, to, slot, keys.subList(0, 12), false);
        incidents.setStable(from, slot);
        incidents.setStable(to, slot);
        return keys;
    }

    private static String printed(String text, String containing) {
        return text.lines()
                .filter(line -> line.contains(Programs.cli().toString()) && line.contains(containing))
                .collect(Collectors.joining("\n", "", "\ntrue"));
    }

    @Test
    void aPlanJoinsTheKeysThatACancelledMoveLeftAtTheTarget() throws Exception {
        start(false);
        List<String> keys = new ArrayList<>(strand(0, 0, 1, 0));
        keys.addAll(incidents.write(0, 1, 5, 0));
        assertThat(handbook.check().out()).contains("stranded-keys", "has 12 keys");

        Result moved = handbook.move(source, target, 10);

        assertThat(moved.status()).as(moved.all()).isZero();
        assertThat(moved.out()).contains("key by key for slots 0: ");
        assertThat(incidents.unreadable(keys)).isEmpty();
        assertThat(handbook.check().out()).doesNotContain("stranded-keys");
    }

    @Test
    void aPlanLosesNoWriteOfMsetex() throws Exception {
        start(false);
        ServerVersion version = source.version();
        assumeTrue(version.isRedis(8, 4) || version.isValkey(9, 1), "needs MSETEX");
        List<String> keys = incidents.write(0, 0, 1, 0);
        source.call("MSETEX", "1", keys.getFirst(), source.text("GET", keys.getFirst()), "KEEPTTL");
        handbook.check();

        Result moved = handbook.move(source, target, 1);

        if (version.isValkey(9, 1) && !version.isAtLeast(9, 1, 5)) {
            assertThat(moved.status()).isNotZero();
            assertThat(moved.all()).contains("has run MSETEX", "CONFIG RESETSTAT");
            assertThat(source.slots().contains(0)).isTrue();
            source.text("CONFIG", "RESETSTAT");
            moved = handbook.move(source, target, 1);
        }
        assertThat(moved.status()).as(moved.all()).isZero();
        assertThat(moved.out().contains("key by key: " + source + " has run MSETEX"))
                .as(moved.all())
                .isEqualTo(version.isRedis(8, 4) && !version.isRedis(8, 12));
        assertThat(target.slots().contains(0)).isTrue();
        assertThat(incidents.unreadable(keys)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("redis-only")
    void aSlotThatTwoNodesImportEndsAtOneWithAllItsKeys() throws Exception {
        start(false);
        List<String> keys = incidents.write(0, 0, 30, 0);
        incidents.interruptMove(0, 2, 0, keys.subList(0, 5), false);
        incidents.interruptMove(0, 1, 0, keys.subList(5, 10), false);
        handbook.check();

        Result repaired = handbook.repair(DATA_LOSS);

        assertThat(repaired.status()).as(repaired.all()).isZero();
        assertThat(target.slots().contains(0)).isTrue();
        incidents.assertWhole(keys);
    }

    @Test
    @Tag("long")
    @Tag("valkey-only")
    void aPlanNeedsNoMasterauth() throws Exception {
        start(false);
        List<String> keys = incidents.fill(0, 2);
        source.text("CONFIG", "SET", "masterauth", "outdated");
        target.text("CONFIG", "SET", "masterauth", "outdated");
        handbook.check();

        Result moved = handbook.move(source, target, 2);

        assertThat(moved.status()).as(moved.all()).isZero();
        assertThat(incidents.unreadable(keys)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("valkey-only")
    void aPlanNeedsNoRightsOfTheReplicationUser() throws Exception {
        start(false);
        List<String> keys = incidents.fill(0, 2);
        source.text("CONFIG", "SET", "masteruser", "copier", "masterauth", "secret");
        target.text("ACL", "SETUSER", "copier", "on", ">secret", "+psync", "+replconf", "+ping");
        handbook.check();

        assertThat(handbook.move(source, target, 1).all()).contains("NOPERM", "  done");

        // The source still lists the first failure, which is no refusal of the listing.
        target.text("ACL", "SETUSER", "copier", "+cluster|syncslots");
        handbook.check();
        Result moved = handbook.move(source, target, 1);

        assertThat(moved.status()).as(moved.all()).isZero();
        assertThat(moved.out()).contains("atomic slot migration", "permits SELECT and all writes");
        assertThat(incidents.unreadable(keys)).isEmpty();
    }

    @Test
    @Tag("long")
    void aKeyAboveTheBulkLimitOfTheTargetMovesWithThePrintedAdvice() throws Exception {
        start(false);
        handbook.variables.put("KEY_BY_KEY", "1");
        List<String> keys = incidents.write(0, 0, 1, 0);
        source.text("CONFIG", "SET", "rdbcompression", "no");
        source.text("SETRANGE", keys.get(0), "20000000", "x");
        target.text("CONFIG", "SET", "proto-max-bulk-len", "1mb");
        handbook.check();

        assertThat(handbook.move(source, target, 1).err()).contains("IOERR", "proto-max-bulk-len");

        target.text("CONFIG", "SET", "proto-max-bulk-len", "512mb");

        assertThat(handbook.move(source, target, 1).status()).isZero();
        assertThat(incidents.unreadable(keys)).isEmpty();
    }

    @Test
    @Tag("long")
    void aPrimaryWithStrandedKeysIsNotDrainedUntilTheyAreGathered() throws Exception {
        start(true);
        List<String> keys = strand(incidents.databases - 1, 2, 0, incidents.slot(2, 0));
        handbook.check();

        assertThat(handbook.move(source, target, source.slots().size()).err()).contains("lose its stranded keys");
        assertThat(handbook.repair().out()).contains("Nothing was changed");
        assertThat(incidents.unreadable(keys)).hasSize(12);
        assertThat(handbook.repair(OUTAGE).err()).contains("needs --allow data-loss");
        assertThat(incidents.unreadable(keys)).isNotEmpty();
        assertThat(handbook.repair(DATA_LOSS).status()).isZero();
        incidents.assertWhole(keys);
        assertThat(handbook.check().out()).doesNotContain("stranded-keys", "open-slot");
    }

    @Test
    @Tag("long")
    @Tag("valkey-only")
    void writesStayInTheirDatabaseDuringAMove() throws Exception {
        start(true);
        assumeTrue(incidents.databases > 1, "the server has one database");
        String tag = "{" + HashTag.forSlot(0) + "}";
        source.text(
                "EVAL", "redis.call('SELECT', 1) for i = 1, 50000 do redis.call('SET', KEYS[1] .. i, i) end", "1", tag);
        handbook.check();
        CompletableFuture<Result> moved = new CompletableFuture<>();
        CompletableFuture<List<String>> written = CompletableFuture.supplyAsync(() -> {
            List<String> keys = new ArrayList<>();
            while (!moved.isDone() && keys.size() < 20_000) {
                keys.addAll(incidents.write(0, 0, 1, 0));
            }
            return keys;
        });
        try {
            moved.complete(handbook.move(source, target, 2));
        } finally {
            moved.cancel(false);
        }

        assertThat(incidents.unreadable(written.get())).isEmpty();
        assertThat(moved.get().out()).contains("several databases", "  done");
        assertThat(target.info("db1")).startsWith("keys=50000,");
    }

    @Test
    @Tag("long")
    void keysThatDoNotFitAreNotMoved() throws Exception {
        start(false);
        List<String> keys = new ArrayList<>(incidents.write(0, 0, 200, 10_000));
        keys.addAll(incidents.fill(1, 20));
        incidents.limitMemory(target, 1_500_000);
        handbook.check();

        assertThat(handbook.nodes("plan --rebalance --weight " + source.id() + "=0 --weight "
                                + incidents.primary(2).id() + "=0")
                        .err())
                .contains("warning: " + target, "memory");
        // The dump does not show that one slot has all the data.
        assertThat(handbook.move(source, target, 1).err()).contains("Raise maxmemory at " + target);
        assertThat(source.slots().contains(0)).isTrue();

        incidents.limitMemory(target, 3_400_000);
        incidents.write(0, 100, 200, 10_000);

        assertThat(handbook.move(source, target, 1).out()).contains("little free memory", "  done");
        assertThat(target.info("evicted_keys")).isEqualTo("0");
        assertThat(incidents.unreadable(keys)).isEmpty();
    }

    @Test
    void aKeyAtBothEndsIsResolvedIfEqualAndOtherwiseNamedWithCommandsThatWork() throws Exception {
        start(false);
        List<String> keys = incidents.write(0, 0, 150, 0);
        String odd = "{" + HashTag.forSlot(0) + "} it's \"$(odd)\"\n";
        source.text("SET", odd, "old");
        List<String> copied = new ArrayList<>(keys.subList(0, 3));
        for (String add : List.of("'HSET', KEYS[1], 'f' .. i, i", "'SADD', KEYS[1], 'm' .. i")) {
            String table = Census.newKey(0, 0);
            source.text("EVAL", "for i = 1, 1000 do redis.call(" + add + ") end", "1", table);
            copied.add(table);
        }
        incidents.interruptMove(0, 1, 0, copied, true);
        source.text("MIGRATE", target.host(), "" + target.port(), odd, "0", "60000", "COPY");
        source.text("SET", odd, "new");
        handbook.check();

        Result stopped = handbook.repair(OUTAGE);

        assertThat(stopped.status()).isEqualTo(1);
        assertThat(stopped.err()).contains("BUSYKEY", "\\x20it\\x27s").doesNotContain("<db0");
        assertThat(handbook.run(printed(stopped.err(), "'GET ")).out().lines())
                .containsExactly("OK", "new", "OK", "old");

        handbook.run(printed(printed(stopped.err(), "'DEL "), "-p " + target.port()));

        assertThat(handbook.repair(OUTAGE).status()).isZero();
        assertThat(target.text("GET", odd)).isEqualTo("new");
        incidents.assertWhole(keys);
    }

    @Test
    @Tag("long")
    @Tag("redis-only")
    void strandedKeysThatClientsHaveWrittenAgainGiveWayOnlyOnRequest() throws Exception {
        start(false);
        List<String> keys = strand(0, 0, 1, 0);
        incidents.census.write(source, keys.get(0), 3);
        handbook.check();

        assertThat(handbook.repair(DATA_LOSS).err()).contains(keys.get(0), "KEEP_OWNER_COPY=1");
        assertThat(handbook.run(
                                "KEEP_OWNER_COPY=1\n"
                                        + handbook.nodes("check --repair").out(),
                                DATA_LOSS)
                        .status())
                .isZero();
        assertThat(source.text("GET", keys.get(0))).endsWith("...");
        incidents.assertWhole(keys);
        assertThat(handbook.check().out()).doesNotContain("stranded-keys", "open-slot");
    }
}
