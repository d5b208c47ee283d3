package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.Main;
import io.clusterwire.slot.SlotHash;
import io.clusterwire.testing.Programs;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
class MaintenanceIT {
    private static final String PROGRAMS = """
        set -e
        clusterwire() { "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC %s "$@"; }
        """.formatted(Main.class.getName());

    @TempDir
    private Path folder;

    private Incidents incidents;
    private Handbook handbook;

    @BeforeEach
    void start() throws Exception {
        Files.createSymbolicLink(folder.resolve("redis-cli"), Programs.cli().toAbsolutePath());
        incidents = new Incidents(true, false, Access.OPEN);
        handbook = new Handbook(incidents, folder);
        handbook.variables.put("PATH", folder + ":" + System.getenv("PATH"));
        handbook.variables.put("JAVA", System.getProperty("java.home") + "/bin/java");
        handbook.variables.put("CLASSPATH", System.getProperty("java.class.path"));
    }

    @AfterEach
    void stop() throws Exception {
        Files.deleteIfExists(folder.resolve("redis-cli")); // JUnit warns of a link that leaves its folder.
        if (incidents != null) {
            incidents.close();
        }
    }

    @Test
    void restartingAPrimaryLosesNoWrite() throws Throwable {
        TestNode primary = incidents.primary(0);
        underWrites(4, 1, () -> {
            run(commandsAfter("## Restart a node"), Map.of("10.0.0.1", primary, "10.0.0.5", incidents.replica(0)));
            assertThat(primary.isPrimary()).isFalse();
            primary.kill();
            primary.start();
            incidents.awaitReplicas();
        });
    }

    @Test
    void addingAndDrainingAPrimaryLosesNoWrite() throws Throwable {
        TestNode added = incidents.addNode(null);
        Map<String, TestNode> nodes =
                Map.of("10.0.0.1", incidents.primary(0), "10.0.0.2", incidents.primary(1), "10.0.0.4", added);
        underWrites(1, SlotHash.SLOT_COUNT, () -> {
            run(commandsAfter("# Operator's handbook"), nodes);
            run(commandsAfter("To add a primary"), nodes);
            assertThat(added.slots().size()).isEqualTo(SlotHash.SLOT_COUNT / 4);
            run(commandsAfter("To drain a primary"), nodes);
            assertThat(added.view().myself().orElseThrow().slotCount()).isZero();
        });
    }

    private static String commandsAfter(String words) throws Exception {
        String page = Files.readString(Path.of("../docs/operators.md"));
        assertThat(page).contains(words);
        return page.substring(page.indexOf(words)).split("```(sh)?", 3)[1];
    }

    private void run(String commands, Map<String, TestNode> nodes) throws Exception {
        String script = commands;
        for (Map.Entry<String, TestNode> each : nodes.entrySet()) {
            TestNode node = each.getValue();
            script = script.replace("-h " + each.getKey(), "-h " + node.host() + " -p " + node.port())
                    .replaceAll(each.getKey() + "([: ])6379", node.host() + "$1" + node.port());
        }
        assertThat(script).as("only the test's nodes are called").doesNotContain("10.0.0.");
        Handbook.Result result = handbook.run(PROGRAMS + script);
        assertThat(result.status()).as(script + result.all()).isZero();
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
