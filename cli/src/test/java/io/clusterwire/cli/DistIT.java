package io.clusterwire.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The archive of the profile {@code dist}, unpacked elsewhere and run where no Java is installed. */
@EnabledIfSystemProperty(named = "clusterwire.dist", matches = ".+", disabledReason = "add -Pdist to build the archive")
class DistIT {
    private static final String DUMP =
            "0123456789abcdef0123456789abcdef01234567 192.0.2.1:6379@16379 myself,master - 0 0 1 connected 0-8191\n";

    @TempDir
    private static Path folder;

    private static Path program;

    @BeforeAll
    static void unpack() throws Exception {
        Path archive;
        try (Stream<Path> built = Files.list(Path.of(System.getProperty("clusterwire.dist")))) {
            archive = built.filter(file -> file.toString().endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow();
        }
        Process tar = new ProcessBuilder("tar", "-xzf", archive.toString(), "-C", folder.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).isZero();
        try (Stream<Path> unpacked = Files.list(folder)) {
            program = unpacked.findFirst().orElseThrow().resolve("bin/clusterwire");
        }
    }

    /** Runs a command with a PATH that contains {@code readlink} alone. */
    private static JarRun run(Path launcher, Map<String, String> environment, String... args)
            throws IOException, InterruptedException {
        Path path = Files.createDirectories(folder.resolve("path"));
        Path readlink = path.resolve("readlink");
        if (!Files.exists(readlink)) {
            Files.createSymbolicLink(readlink, Path.of("/usr/bin/readlink"));
        }
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(args));
        Path in = Files.writeString(folder.resolve("in"), DUMP);
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(in.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().clear();
        builder.environment().put("PATH", path.toString());
        builder.environment().putAll(environment);
        int status = builder.start().waitFor();
        return new JarRun(
                status, Files.readString(out, StandardCharsets.UTF_8), Files.readString(err, StandardCharsets.UTF_8));
    }

    @Test
    void shouldPrintItsVersion() throws Exception {
        JarRun run = run(program, Map.of(), "--version");

        assertThat(run.err()).isEmpty();
        assertThat(run.status()).isZero();
        assertThat(run.out()).matches("clusterwire [0-9]\\S* \\(commit ([0-9a-f]{7,}|unknown)\\)\\R");
    }

    @Test
    void shouldCheckADump() throws Exception {
        JarRun run = run(program, Map.of(), "nodes", "check", "-");

        assertThat(run.err()).isEmpty();
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).contains("uncovered-slots");
    }

    @Test
    void shouldStartThroughALink() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.relativize(program));

        assertThat(run(link, Map.of(), "slot", "foo").out()).startsWith("12182\t");
    }

    @Test
    void shouldUseItsClassData() throws Exception {
        JarRun run = run(program, Map.of("CLUSTERWIRE_JAVA_OPTS", "-Xshare:on -Xlog:class+load"), "slot", "foo");

        assertThat(run.status()).isZero();
        assertThat(run.out()).contains("io.clusterwire.cli.slot.SlotCommand source: shared objects file");
    }

    @Test
    void shouldDeclareTheLibrariesOfItsRuntimeInThePackage() {
        Path control = Path.of(System.getProperty("clusterwire.dist"), "dist/package/DEBIAN/control");
        assumeTrue(Files.exists(control), "the package is built only where dpkg-deb is");

        assertThat(control).content().containsPattern("libc6 \\(>= 2\\.\\d+\\)").contains("libstdc++6", "libgcc-s1");
    }

    @Test
    void shouldContainCompletionsAndManualPage() {
        Path share = program.resolveSibling("../share");

        assertThat(share.resolve("man/man1/clusterwire.1")).content().contains("clusterwire nodes check");
        assertThat(share.resolve("bash-completion/completions/clusterwire"))
                .content()
                .contains("complete -F");
        assertThat(share.resolve("zsh/vendor-completions/_clusterwire"))
                .content()
                .startsWith("#compdef clusterwire");
        assertThat(share.resolve("fish/vendor_completions.d/clusterwire.fish"))
                .content()
                .contains("complete -c clusterwire");
    }
}
