package io.clusterwire.cli.nodes;

import io.clusterwire.cli.CliRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints scripts, and runs them against a mock of redis-cli. Node {@code <a>} is at port 1, {@code <b>} at 2.
 */
abstract class MockedScripts {
    static final String HEALTHY = """
        <a> 127.0.0.1:1@11 myself,master - 0 0 1 connected 0-9
        <b> 127.0.0.2:2@12 master - 0 0 2 connected 10-19
        <c> 127.0.0.3:3@13 master - 0 0 3 connected 20-16383
        <d> 127.0.0.4:4@14 slave <b> 0 0 2 connected
        """;
    static final String FAILED = HEALTHY.replace("@12 master", "@12 master,fail");
    static final String OPEN = HEALTHY.replace("0-9", "0-9 [0->-<b>]");
    static final String STRAY = "\n<e> 127.0.0.5:5@15 myself,master - 0 0 0 connected 12\n";
    static final String SECOND_REPLICA = "<f> 127.0.0.6:6@16 slave <b> 0 0 2 connected\n";
    static final String ONE_MISSING = "cluster_state:fail\ncluster_slots_assigned:16383\n";
    static final String DOWN = "2*) echo refused >&2; exit 1;;";

    @TempDir
    Path folder;

    static String ids(String text) {
        return Pattern.compile("<([a-f])>")
                .matcher(text)
                .replaceAll(id -> id.group(1).repeat(40));
    }

    /** The case for a node's INFO with these fields. */
    static String info(int port, String fields) {
        return port + "\\ INFO) printf '%s\\n' used_memory:1000 " + fields + ";;";
    }

    static CliRun nodes(String dump, String arguments, String cli) {
        String[] words = Stream.concat(Stream.of(("nodes " + arguments).split(" ")), Stream.of("--cli", cli))
                .toArray(String[]::new);
        return CliRun.with(ids(dump).getBytes(StandardCharsets.UTF_8), words);
    }

    static String repair(String dump) {
        return SixNodes.report(ids(dump), "--repair", "--cli", "sh mock");
    }

    static String plan(String dump) {
        return nodes(dump, "plan --from aa --to bb --slots 2 --format commands", "sh mock")
                .out();
    }

    /**
     * Runs a script against nodes with this view and five keys; {@code replies} are cases for the port and the
     * command.
     */
    CliRun run(String script, String view, String replies, String... arguments) throws Exception {
        Files.writeString(folder.resolve("view"), ids(view.replace("myself,", "")));
        Files.writeString(folder.resolve("calls"), "");
        Files.writeString(folder.resolve("script"), script);
        Files.writeString(folder.resolve("mock"), ids("""
            shift 3
            if [ "$2" = --no-raw ]; then
                while read -r line; do sh mock -h host -p "$1" $line; done
                exit
            fi
            printf '%%s\\n' "$*" >> calls
            case "$*" in
            *rehearsal*) echo ERR syntax error;;
            %s
            5*NODES) echo '%s';;
            *NODES) sed "/@1$1 /!s/ \\[.*//; s/@1$1 /&myself,/" view;;
            *keyspace) printf '# Keyspace\\r\\ndb0:keys=5,expires=0\\r\\n';;
            ?\\ INFO) printf 'redis_version:7.2.0\\r\\nused_memory:1000\\r\\nmaster_replid:f1\\r\\nmaster_repl_offset:7\\r\\ndb0:keys=5,expires=0\\r\\n';;
            *CLUSTER\\ INFO) printf 'cluster_state:ok\\r\\ncluster_current_epoch:3\\r\\n';;
            *INFO\\ server) printf 'server_time_usec:0\\r\\nuptime_in_seconds:100\\r\\n';;
            *replication) echo slave_repl_offset:7;;
            *GETSLOTMIGRATIONS | *STATUS\\ ALL) echo;;
            *visible*) echo 0,0;;
            *GETKEYSINSLOT*) echo '(empty array)';;
            *PING | *SETSLOT* | *SELECT\\ ?) echo OK;;
            *) echo ERR unknown subcommand;;
            esac
            """.formatted(replies, STRAY.strip())));
        return execute(
                Stream.concat(Stream.of("sh", "script"), Stream.of(arguments)).toList());
    }

    CliRun execute(List<String> command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CliRun(process.waitFor(), said, "");
    }

    List<String> changes() throws IOException {
        return Files.readAllLines(folder.resolve("calls")).stream()
                .filter(call -> call.matches(". CLUSTER (?!NODES|LINKS|INFO|SHARDS|GET|MIGRAT|.*rehearsal).*"))
                .toList();
    }
}
