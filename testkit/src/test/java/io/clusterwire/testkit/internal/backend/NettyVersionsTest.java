package io.clusterwire.testkit.internal.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NettyVersionsTest {
    @TempDir
    Path folder;

    private URL jar(String vendor, String version, String name) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Implementation-Vendor-Id", vendor);
        manifest.getMainAttributes().putValue("Implementation-Version", version);
        Path file = Files.createTempFile(folder, "", ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            out.putNextEntry(new JarEntry("io/netty/" + name + ".class"));
        }
        return file.toUri().toURL();
    }

    private void check(String vendor, String version) throws IOException {
        URL[] jars = {
            jar("io.netty", "4.1.137.Final", "buffer/ByteBuf"), jar(vendor, version, "resolver/dns/DnsNameResolver")
        };
        try (URLClassLoader loader = new URLClassLoader(jars, null)) {
            NettyVersions.requireOneLine(loader);
        }
    }

    @Test
    void twoLinesAreRefusedWithTheJarsAndTheRemedy() {
        assertThatThrownBy(() -> check("io.netty", "4.2.18.Final"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(
                        "4.1 and 4.2", "netty-buffer=4.1.137.Final", "netty-resolver-dns=4.2.18.Final", "netty-bom");
    }

    /** On Windows, the other tests fail if a jar stays open, because their folder cannot be deleted. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void noJarStaysOpen() throws IOException {
        check("io.netty", "4.1.118.Final");

        for (File descriptor : new File("/proc/self/fd").listFiles()) {
            assertThat(descriptor.getCanonicalPath()).doesNotStartWith(folder.toRealPath() + "/");
        }
    }

    @Test
    void patchReleasesAndJarsOfOthersAreAccepted() {
        assertThatCode(() -> check("io.netty", "4.1.118.Final")).doesNotThrowAnyException();
        assertThatCode(() -> check("com.example", "4.2.0")).doesNotThrowAnyException();
    }
}
