package io.clusterwire.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A self-signed certificate for servers and clients, which is also its own authority.
 *
 * @param certificate the certificate as a PEM file
 * @param key the private key as a PEM file (PKCS #8, not encrypted)
 */
public record Certificates(Path certificate, Path key) {
    /** {@return the certificate for {@code localhost} and {@code node.test}, with its files in a folder} It fits no IP address. */
    public static Certificates local(Path folder) {
        return copy("local", folder);
    }

    /** {@return the certificate for {@code other.test}, with its files in a folder} */
    public static Certificates otherHost(Path folder) {
        return copy("other", folder);
    }

    /** {@return the settings for TLS with client certificates, on the bus and for replication too} Skips the test if the server has no TLS. */
    public Map<String, String> serverSettings() {
        Programs.tlsServer();
        return Map.of(
                "tls-cert-file", certificate.toString(),
                "tls-key-file", key.toString(),
                "tls-ca-cert-file", certificate.toString(),
                "tls-cluster", "yes",
                "tls-replication", "yes");
    }

    /** {@return the options with which redis-cli connects to such a server} */
    public List<String> cliOptions() {
        return List.of(
                "--tls", "--cacert", certificate.toString(), "--cert", certificate.toString(), "--key", key.toString());
    }

    /** The resources are valid for 100 years, and their keys protect nothing. The test kit creates its own certificate. */
    private static Certificates copy(String name, Path folder) {
        try {
            return new Certificates(
                    Files.write(folder.resolve(name + ".crt"), TestData.bytes(Certificates.class, name + ".crt")),
                    Files.write(folder.resolve(name + ".key"), TestData.bytes(Certificates.class, name + ".key")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
