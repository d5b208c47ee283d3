package io.clusterwire.examples.load;

import io.clusterwire.client.ClientException;
import io.clusterwire.client.ClientException.Reason;
import io.clusterwire.netty.client.ClientBuilder;
import io.clusterwire.netty.client.ClusterClient;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.io.FileInputStream;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;

/**
 * Connects with TLS, and uses the JVM's key store only after a refusal. The store may be meant for another service,
 * and a server that demands no certificate still rejects one that it does not trust.
 */
final class KeyStoreFallback {
    private static final String KEY_STORE = "javax.net.ssl.keyStore";

    private KeyStoreFallback() {}

    static ClusterClient connect(ClientBuilder builder) throws IOException, ExecutionException, InterruptedException {
        if (System.getProperty(KEY_STORE) == null) {
            return builder.connect();
        }
        // The warnings of the first attempt would mislead if a second attempt follows.
        Logger log = Logger.getLogger(ClusterClient.class.getPackageName());
        Filter original = log.getFilter();
        Queue<LogRecord> deferred = new ConcurrentLinkedQueue<>();
        log.setFilter(entry -> !deferred.add(entry));
        try {
            return awaitReady(builder.connect());
        } catch (ExecutionException e) {
            // An error reply, such as WRONGPASS, has no cause. It shows that the handshake has succeeded.
            if (!(e.getCause() instanceof ClientException failure)
                    || failure.reason() != Reason.REFUSED_CONNECTION
                    || rootCause(failure) instanceof ClientException) {
                throw e;
            }
            builder.tls(tlsOfJvm(failure));
            deferred.clear();
        } finally {
            log.setFilter(original);
            for (LogRecord entry : deferred) {
                entry.setSourceClassName(null); // It would be inferred from this stack.
                log.log(entry);
            }
        }
        return builder.connect();
    }

    private static ClusterClient awaitReady(ClusterClient client) throws ExecutionException, InterruptedException {
        try {
            client.ready().get();
            return client;
        } catch (ExecutionException | InterruptedException e) {
            client.close();
            throw e;
        }
    }

    /** Unlike Netty's default, this context offers the certificate of the JVM's key store. */
    private static SslContext tlsOfJvm(ClientException refusal) throws IOException {
        String file = System.getProperty(KEY_STORE, "");
        try {
            if (!file.isEmpty() && !file.equals("NONE")) { // NONE is for a store without a file, such as PKCS #11.
                new FileInputStream(file).close(); // The JDK does not report why it cannot open the file.
            }
            SSLContext jvm = SSLContext.getDefault();
            return new JdkSslContext(
                    jvm, true, null, IdentityCipherSuiteFilter.INSTANCE, null, ClientAuth.NONE, null, false);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new IOException(
                    "nothing was sent: %s%ncannot read the key store %s (check its path and -D%sPassword): %s"
                            .formatted(refusal.getMessage(), file, KEY_STORE, rootCause(e)),
                    e);
        }
    }

    private static Throwable rootCause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : rootCause(cause);
    }
}
