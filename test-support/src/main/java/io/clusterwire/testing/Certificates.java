package io.clusterwire.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * A self-signed certificate for servers and clients, which is also its own authority.
 *
 * @param certificate the certificate as a PEM file
 * @param key the private key as a PEM file (PKCS #8, not encrypted)
 */
public record Certificates(Path certificate, Path key) {
    private static final String PASSWORD = "changeit";

    /** {@return a new certificate for localhost and 127.0.0.1, with its files in a folder} */
    public static Certificates create(Path folder) {
        return create(folder, "dns:localhost,ip:127.0.0.1");
    }

    /** {@return a new certificate for alternative names such as {@code dns:a.test,ip:127.0.0.2}, with its files in a folder} */
    public static Certificates create(Path folder, String names) {
        try {
            Path own = Files.createTempDirectory(folder, "tls");
            Path file = own.resolve("store.p12");
            String output = Programs.output(
                    Path.of(System.getProperty("java.home"), "bin", "keytool"),
                    "-J-XX:TieredStopAtLevel=1",
                    "-genkeypair",
                    "-keyalg",
                    "EC",
                    "-alias",
                    "test",
                    "-dname",
                    "CN=" + own.getFileName(),
                    "-ext",
                    "san=" + names,
                    "-keystore",
                    file.toString(),
                    "-storepass",
                    PASSWORD);
            if (!Files.exists(file)) {
                throw new IOException("keytool failed: " + output);
            }
            KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            return new Certificates(
                    pem(
                            own.resolve("tls.crt"),
                            "CERTIFICATE",
                            store.getCertificate("test").getEncoded()),
                    pem(
                            own.resolve("tls.key"),
                            "PRIVATE KEY",
                            store.getKey("test", PASSWORD.toCharArray()).getEncoded()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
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

    private static Path pem(Path file, String label, byte[] bytes) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return Files.writeString(file, "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
    }
}
