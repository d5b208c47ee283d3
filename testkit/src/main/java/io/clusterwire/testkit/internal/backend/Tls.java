package io.clusterwire.testkit.internal.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** A self-signed certificate for 127.0.0.1 and localhost, which all nodes show and trust. Thread-safe. */
public final class Tls {
    private static final String NAME = "clusterwire";
    /** Creating one takes about a second, so the clusters of a JVM share it. */
    private static @Nullable KeyStore shared;

    public final Path certificate;
    public final Path privateKey;
    public final Path trustStore;
    public final SSLContext context;
    final SslContext server;
    final SslContext client;

    Tls(Workspace workspace) throws IOException {
        try {
            KeyStore store = keyStore(workspace);
            certificate = pem(
                    workspace.folder.resolve("tls.crt"),
                    "CERTIFICATE",
                    store.getCertificate(NAME).getEncoded());
            privateKey = pem(
                    workspace.folder.resolve("tls.key"),
                    "PRIVATE KEY",
                    store.getKey(NAME, NAME.toCharArray()).getEncoded());
            trustStore = trustStore(workspace.folder.resolve("trust.jks"), store);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NAME.toCharArray());
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            server = SslContextBuilder.forServer(keys).trustManager(trust).build();
            client = SslContextBuilder.forClient()
                    .keyManager(keys)
                    .trustManager(trust)
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create a certificate", e);
        }
    }

    private static synchronized KeyStore keyStore(Workspace workspace) throws IOException, GeneralSecurityException {
        if (shared == null) {
            Path file = workspace.folder.resolve("tls.p12");
            Path log = workspace.folder.resolve("keytool.log");
            List<String> command = new ArrayList<>();
            command.add(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
            command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-genkeypair", "-groupname", "secp256r1"));
            command.addAll(List.of("-keyalg", "EC", "-alias", NAME, "-storepass", NAME, "-keystore", file.toString()));
            command.addAll(List.of("-dname", "CN=" + NAME, "-ext", "san=dns:localhost,ip:" + Node.HOST));
            Process keytool = workspace.start(
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
            if (Workspace.awaitExit(keytool) != 0) {
                throw new IOException("keytool failed: " + new String(Files.readAllBytes(log), UTF_8));
            }
            shared = KeyStore.getInstance(file.toFile(), NAME.toCharArray());
        }
        return shared;
    }

    /** Unlike PKCS #12, the format JKS can be read without its password. */
    private static Path trustStore(Path file, KeyStore keys) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry(NAME, keys.getCertificate(NAME));
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, new char[0]);
        }
        return file;
    }

    private static Path pem(Path file, String label, byte[] bytes) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return Files.writeString(file, "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
    }
}
