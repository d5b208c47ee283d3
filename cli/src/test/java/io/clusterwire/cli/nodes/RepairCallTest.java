package io.clusterwire.cli.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The command that a report names for its repair script gives the script of that report. */
@DisabledOnOs(OS.WINDOWS)
class RepairCallTest {
    private static final String FAILED = SixNodes.collected(SixNodes.listing(1, 60, "fail", "2"));

    @TempDir
    private Path folder;

    @Test
    void shouldNotOverwriteAnEarlierScript() throws IOException {
        String script = folder.resolve("repair.sh").toString();
        assertThat(RepairCall.unused(script, List.of())).isEqualTo(script);
        Files.createFile(Path.of(script));
        assertThat(RepairCall.unused(script, List.of())).isEqualTo(script + ".new");
    }

    private static CliRun check(String... words) {
        return SixNodes.nodes(
                "", Stream.concat(Stream.of("check"), Stream.of(words)).toArray(String[]::new));
    }

    /** The arguments that a shell makes of the printed command. */
    private String[] printedArguments(String report) throws Exception {
        String line = report.lines()
                .filter(each -> each.startsWith("  clusterwire "))
                .findFirst()
                .orElseThrow();
        Process shell = new ProcessBuilder("sh", "-c", "clusterwire() { printf '%s\\n' \"$@\" >&2; };" + line)
                .directory(folder.toFile())
                .start();
        String words = new String(shell.getErrorStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).isZero();
        return words.lines().toArray(String[]::new);
    }

    private void assertSameScript(String... words) throws Exception {
        String script = check(
                        Stream.concat(Stream.of(words), Stream.of("--repair")).toArray(String[]::new))
                .out();

        assertThat(CliRun.of(printedArguments(check(words).out())).out())
                .contains("\nstep ")
                .isEqualTo(script);
    }

    private String save(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void shouldQuoteSeveralFiles() throws Exception {
        assertSameScript(
                save("node 1's $HOME.txt", FAILED),
                save("*.txt", SixNodes.collected(SixNodes.listing(3, 60, "fail", "24"))));
    }

    @Test
    void shouldRepeatTheOptionsThatChangeRepairs() throws Exception {
        String dump = save("dump.txt", FAILED);
        String[] words = {dump, "--input", "nodes", "--cli", "valkey-cli", "--zone=192.0.2.1=a b", "--ignore-epochs"};

        assertThat(printedArguments(check(words).out())).containsSequence(words);
        assertSameScript(words);
    }

    @Test
    void shouldNotPrintThePassword() throws Exception {
        String dump = save("dump.txt", FAILED);
        for (String cli :
                List.of("kubectl exec -it 'my pod' -- redis-cli -a hunter2", "REDISCLI_AUTH=hunter2 redis-cli")) {
            assertThat(check(dump, "--cli", cli).out()).doesNotContain("hunter2");
            assertSameScript(dump, "--cli", cli);
        }
    }

    @Test
    void shouldOnlyPrintTheScriptOfTheSample() throws Exception {
        assertSameScript("--sample");
        assertThat(check("--sample").out()).doesNotContain("repair.sh");
    }

    @Test
    void shouldAskForACopyOfWhatCannotBeNamedAgain() throws IOException {
        assertThat(SixNodes.nodes(FAILED, "check").out())
                .contains("First save the input as input.txt.", "check input.txt --repair > repair.sh\n  sh repair.sh");
        assertThat(RepairCall.of(List.of(), List.of("input.txt", "/dev/fd/63", save("a\nb", FAILED))))
                .isEqualTo(new RepairCall(
                        "First save input 2 as input.txt.new. First save input 3 as input2.txt.",
                        List.of(
                                "clusterwire nodes check input.txt input.txt.new input2.txt --repair > repair.sh",
                                "sh repair.sh")));
    }

    @Test
    void shouldKeepTheScriptOutOfTheInput() {
        assertThat(RepairCall.of(List.of(), List.of("./repair.sh")).commands()).endsWith("sh repair.sh.new");
        assertThat(RepairCall.of(List.of(), List.of(".")).commands()).endsWith("sh .repair.sh");
    }

    @Test
    void shouldNotLetAFileLookLikeAnOption() {
        assertThat(RepairCall.of(List.of(), List.of("-x")).commands().get(0)).contains("check ./-x --repair");
    }
}
