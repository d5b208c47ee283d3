package io.clusterwire.it.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.it.support.LiveServers;
import io.clusterwire.testkit.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Collects and checks while planned work runs. As long as clients get no error, the check exits with 0 and offers no
 * step that can lose data. A failure that the work has not caused still fails the check.
 *
 * <p>{@code -Dwork.dumps=50} repeats the work until so many dumps have been collected during it.
 */
@Tag("long")
@Tag("release-only")
class CheckDuringWorkIT {
    private static final int DUMPS = Integer.getInteger("work.dumps", 1);

    /** More than the 100 slots that a script opens at a time. */
    private static final int MOVED_SLOTS = 300;

    /** A slot of the first shard that no plan here moves. */
    private static final int OTHER_SLOT = 5000;

    private final ExecutorService pool = Executors.newCachedThreadPool();
    private final AtomicBoolean done = new AtomicBoolean();
    private final Queue<String> clientErrors = new ConcurrentLinkedQueue<>();
    private int dumps;
    private int changingDumps;

    private Incidents incidents;
    private Handbook worker;
    private Handbook observer;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        incidents = new Incidents(true, false);
        incidents.running().forEach(CheckDuringWorkIT::raiseNodeTimeout);
        worker = new Handbook(incidents, folder.resolve("worker"));
        observer = new Handbook(incidents, folder.resolve("observer"));
    }

    /** No node may be suspected only because the machine is loaded. */
    private static void raiseNodeTimeout(TestNode node) {
        node.text("CONFIG", "SET", "cluster-node-timeout", "8000");
    }

    @AfterEach
    void stop() throws Exception {
        done.set(true);
        pool.shutdownNow();
        if (incidents != null) {
            incidents.close();
        }
    }

    @Test
    void plannedWorkRaisesNoAlarm(@TempDir Path folder) throws Exception {
        List<String> keys = incidents.fill(0, 5);
        Future<?> client = pool.submit(() -> use(keys));
        for (int round = 0; dumps < DUMPS; round++) {
            TestNode added = incidents.addNode(null);
            raiseNodeTimeout(added);
            observe(() -> join(added));
            observe(move(incidents.primary(0), added, MOVED_SLOTS, round % 2 == 0));
            observe(move(added, incidents.primary(0), MOVED_SLOTS, round % 2 != 0));
            observe(this::failOver);
        }
        observeHeldCollect(folder);
        done.set(true);
        client.get();

        assertThat(clientErrors).isEmpty();
        assertThat(changingDumps).as("the dumps that met a change").isPositive();
    }

    /** Holds the collect script after its first view until a failover has ended, so that one dump meets a change. */
    private void observeHeldCollect(Path folder) throws Exception {
        Path holder = Files.writeString(folder.resolve("holder"), """
            case "$*" in
                *' INFO memory')
                    : >"${0%/*}/held"
                    until [ -e "${0%/*}/released" ]; do sleep 0.1; done
                    ;;
            esac
            exec "$@"
            """);
        observer.cli = "sh " + holder + " " + observer.cli;
        observer.collectOptions = " --timeout 300";
        observe(() -> {
            try {
                incidents.cluster.await("the first view", () -> Files.exists(folder.resolve("held")));
                return failOver();
            } finally {
                Files.createFile(folder.resolve("released"));
            }
        });
    }

    @Test
    void anotherFailureStillFailsTheCheck() throws Exception {
        TestNode source = incidents.primary(1);
        TestNode target = incidents.primary(2);
        // A tool hands over one slot directly after the view of the target.
        observer.cli = "sh " + slotMover(source, target) + " " + observer.cli;
        incidents
                .primary(0)
                .text(
                        "CLUSTER",
                        "SETSLOT",
                        "" + OTHER_SLOT,
                        "MIGRATING",
                        target.id().toString());

        Handbook.Result conflict = observer.collect(target.toString(), source.toString());

        assertThat(conflict.status()).as(conflict.out()).isOne();
        assertThat(conflict.out())
                .contains("error open-slot-source-only", "Slot " + incidents.slot(1, 0) + " was changing")
                .doesNotContain("slot-owner-differs");

        incidents.primary(0).text("CLUSTER", "SETSLOT", "" + OTHER_SLOT, "STABLE");
        incidents.kill(incidents.replica(0));
        incidents.kill(incidents.primary(0));
        observer.variables.put("SLOT", "" + incidents.slot(1, 1));

        Handbook.Result dead = observer.collect(target.toString(), source.toString());

        assertThat(dead.status()).as(dead.out()).isOne();
        assertThat(dead.out()).contains("Slot " + incidents.slot(1, 1) + " was changing");
    }

    /** Returns a wrapper of redis-cli that moves the empty slot {@code $SLOT} before its first call of the source. */
    private Path slotMover(TestNode source, TestNode target) throws Exception {
        observer.variables.put("SLOT", "" + incidents.slot(1, 0));
        String script = """
            case "$*" in
                *" -p %1$d CLUSTER NODES")
                    if mkdir "moved-$SLOT" 2>/dev/null; then
                        %5$s -h 127.0.0.1 -p %2$d CLUSTER SETSLOT "$SLOT" IMPORTING %3$s
                        %5$s -h 127.0.0.1 -p %2$d CLUSTER SETSLOT "$SLOT" NODE %4$s
                        %5$s -h 127.0.0.1 -p %1$d CLUSTER SETSLOT "$SLOT" NODE %4$s
                    fi >/dev/null
                    ;;
            esac
            exec "$@"
            """.formatted(source.port(), target.port(), source.id(), target.id(), observer.cli);
        return Files.writeString(incidents.folder(source).resolve("mover"), script);
    }

    /** Reads and writes keys of the slots that move, until the test ends. */
    private Void use(List<String> keys) throws Exception {
        TestNode entry = incidents.primary(2);
        try (Census client = incidents.newClient()) {
            for (int i = 0; !done.get(); i++) {
                String key = Census.newKey(0, i % MOVED_SLOTS);
                // A client repeats a command whose redirections were outdated, or whose connection a failover closed.
                if (!client.write(entry, key, 0) && !isWrittenSoon(client, entry, key)) {
                    clientErrors.add(key);
                }
                Thread.sleep(10); // Limits the rate.
            }
            clientErrors.addAll(client.unreadable(entry, keys));
        }
        return null;
    }

    private static boolean isWrittenSoon(Census client, TestNode entry, String key) throws InterruptedException {
        for (int attempt = 1; attempt <= 10; attempt++) {
            Thread.sleep(50L * attempt);
            if (client.write(entry, key, 0)) {
                return true;
            }
        }
        return false;
    }

    private Void join(TestNode added) {
        TestNode member = incidents.primary(1);
        added.text("CLUSTER", "MEET", member.host(), "" + member.port());
        incidents.cluster.await("the new member", () -> LiveServers.agree(incidents.running()));
        return null;
    }

    private Void failOver() {
        incidents.failOver(0);
        return null;
    }

    /** Plans a move now, and returns the work that runs its script. */
    private Callable<Void> move(TestNode from, TestNode to, int slots, boolean keyByKey) throws Exception {
        incidents.cluster.await("agreement", () -> LiveServers.agree(incidents.running()));
        worker.check();
        worker.variables.put("KEY_BY_KEY", keyByKey ? "1" : "0");
        return () -> {
            Handbook.Result result = worker.move(from, to, slots);
            assertThat(result.status()).as(result.all()).isZero();
            return null;
        };
    }

    /** Collects and checks as often as possible while the work runs, each time from another node. */
    private void observe(Callable<Void> work) throws Exception {
        Future<Void> working = pool.submit(work);
        do {
            List<TestNode> members = incidents.cluster.nodes();
            Handbook.Result report =
                    observer.collect(members.get(dumps++ % members.size()).toString());
            String findings = observer.nodes("check --format json").out();
            changingDumps += findings.contains("topology-changed") ? 1 : 0;
            String evidence = report.out() + observer.dump();
            assertThat(report.status()).as(evidence).isZero();
            assertThat(report.out()).as(evidence).doesNotStartWith("down");
            assertThat(findings).as(evidence).doesNotContain("\"data-loss\"");
        } while (!working.isDone());
        working.get();
        System.out.printf("%d dumps, %d of them with changes%n", dumps, changingDumps);
    }
}
