package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Takes the commands for planned work from the handbook's page, and runs them under writes. Only addresses change. */
@Tag("long")
@Tag("release-only")
class MaintenanceIT {
    @TempDir
    private Path folder;

    private Incidents incidents;
    private HandbookShell shell;

    @BeforeEach
    void start() throws Exception {
        shell = new HandbookShell(folder, Programs.cli());
        incidents = new Incidents(true, false, Access.OPEN);
        shell.place("10.0.0.1", incidents.primary(0).address());
        shell.place("10.0.0.2", incidents.primary(1).address());
        shell.place("10.0.0.5", incidents.replica(0).address());
    }

    @AfterEach
    void stop() throws Exception {
        if (incidents != null) {
            incidents.close();
        }
    }

    @Test
    void restartingAPrimaryLosesNoWrite() throws Throwable {
        TestNode primary = incidents.primary(0);
        underWrites(4, 1, () -> {
            shell.follow(HandbookShell.FAILOVER);
            assertThat(primary.isPrimary()).isFalse();
            primary.kill();
            primary.start();
            incidents.awaitReplicas();
        });
    }

    @Test
    void addingDrainingAndRemovingAPrimaryLosesNoWrite() throws Throwable {
        TestNode added = incidents.addNode(null);
        TestNode replica = incidents.addNode(null);
        shell.place("10.0.0.4", added.address());
        shell.place("10.0.0.6", replica.address());
        underWrites(1, SlotHash.SLOT_COUNT, () -> {
            shell.follow(HandbookShell.CHECK);
            shell.follow(HandbookShell.ADD);
            assertThat(added.slots().size()).isEqualTo(SlotHash.SLOT_COUNT / 4);
            assertThat(Files.readString(folder.resolve("dump.txt")))
                    .as("the dump before the move")
                    .containsPattern("master_port:" + added.port() + "\\s+master_link_status:up");
            assertThat(replica.info("master_port")).isEqualTo("" + added.port());

            HandbookShell.Outcome early = shell.paste(HandbookShell.REMOVE);
            assertThat(early.output()).contains("still has slots");
            assertThat(early.status()).isNotZero();
            assertThat(replica.info("master_port")).isEqualTo("" + added.port());

            shell.follow(HandbookShell.DRAIN);
            assertThat(added.view().myself().orElseThrow().slotCount()).isZero();

            shell.follow(HandbookShell.REMOVE);
            added.kill();
            replica.kill();
            assertThat(incidents.running())
                    .hasSize(6)
                    .allSatisfy(node -> assertThat(node.view().nodes()).hasSize(6));
            assertThat(shell.follow(HandbookShell.CHECK)).contains("ok: all slots are served (6 views)");
        });
    }

    /** Writes to the lowest slots during the work, and then reads every acknowledged write. */
    private void underWrites(int writers, int slots, Executable work) throws Throwable {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        AtomicBoolean done = new AtomicBoolean();
        ExecutorService pool = Executors.newFixedThreadPool(writers);
        List<Future<?>> writing = new ArrayList<>();
        try {
            for (int i = 0; i < writers; i++) {
                SplittableRandom random = new SplittableRandom(i);
                writing.add(pool.submit(() -> {
                    try (Census client = incidents.newClient()) {
                        while (!done.get()) {
                            String key = Census.newKey(0, random.nextInt(slots));
                            if (client.write(incidents.primary(0), key, 0)) {
                                acknowledged.add(key);
                            }
                            Thread.sleep(slots == 1 ? 1 : 10); // Limits the rate.
                        }
                    }
                    return null;
                }));
            }
            incidents.cluster.await("writes", () -> acknowledged.size() > 50);
            work.execute();
            int before = acknowledged.size();
            incidents.cluster.await("further writes", () -> acknowledged.size() > before + writers);
        } finally {
            done.set(true);
            pool.shutdown();
        }
        for (Future<?> writer : writing) {
            writer.get();
        }
        assertThat(incidents.unreadable(acknowledged)).isEmpty();
    }
}
