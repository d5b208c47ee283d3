package io.clusterwire.netty.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.internal.rdb.Payload;
import io.clusterwire.node.NodeOptions;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.testing.PlainClient;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What RESTORE does to a key, and what DUMP shows of it. The key b has the value "old". */
class RestoreTest extends NodeFixture {
    private final ScriptedStore data = new ScriptedStore();
    private final byte[] payload = Payload.write(StoredValue.ofString("new".getBytes(ISO_8859_1)));
    private NettyNode node;
    private PlainClient client;

    private void start(String version) throws Exception {
        data.put("b", "old");
        node = serving(builder(data).options(NodeOptions.of(ServerVersion.parse(version))));
        client = connect(node);
    }

    /** The word "payload" stands for the payload, which can contain blanks. */
    private String restore(String arguments) throws Exception {
        String[] words = ("RESTORE " + arguments).split(" ", -1);
        client.write(Arrays.stream(words)
                .map(word -> word.equals("payload") ? new String(payload, ISO_8859_1) : word)
                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", "")));
        return client.read();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        b 0 payload                           | -BUSYKEY              | old
        b 0 payload REPLACE                   | +OK                   | new
        b 0 payload REPLACE ABSTTL            | +OK                   | new
        b 1 payload REPLACE ABSTTL            | +OK                   | nil
        b 1 payload ABSTTL                    | -BUSYKEY              | old
        b -1 payload REPLACE                  | -ERR Invalid TTL      | old
        b 1 malformed REPLACE ABSTTL          | -ERR DUMP payload     | old
        b 0 payload REPLACE IDLETIME 0        | +OK                   | new
        b 0 payload REPLACE IDLETIME 256      | +OK                   | new
        b 0 payload REPLACE IDLETIME -1       | -ERR Invalid IDLETIME | old
        b 0 payload REPLACE FREQ 0 FREQ 255   | +OK                   | new
        b 0 payload REPLACE FREQ -1           | -ERR Invalid FREQ     | old
        b 0 payload REPLACE FREQ 256          | -ERR Invalid FREQ     | old
        b 0 payload REPLACE FREQ              | -ERR syntax           | old
        b 0 payload REPLACE FREQ 1 IDLETIME 1 | -ERR syntax           | old
        """)
    void onlyAValidRequestWithReplaceChangesAKey(String arguments, String reply, String value) throws Exception {
        start("valkey-9.1.0");
        assertThat(restore(arguments)).startsWith(reply);
        assertThat(client.call("GET b")).isEqualTo(value);
    }

    @Test
    void theKeyOfAnOutstandingWriteIsBusy() throws Exception {
        start("valkey-9.1.0");
        connect(node).write("SLOWSET a 1\r\n");
        assertThat(data.nextReply()).isNotDone();

        assertThat(restore("a 0 payload")).startsWith("-BUSYKEY");
    }

    @Test
    void aKeyWithoutATimeToLiveDoesNotExpire() throws Exception {
        start("valkey-9.1.0");
        restore("a 0 payload");
        assertThat(data.values.get("a").expiresAt()).isEqualTo(StoredValue.NO_EXPIRY);
    }

    @Test
    void theLongestTimeToLiveDoesNotOverflow() throws Exception {
        start("valkey-9.1.0");
        restore("a " + Long.MAX_VALUE + " payload");
        assertThat(data.values.get("a").expiresAt()).isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"valkey-9.1.0, -ERR DUMP payload", "redis-8.4.0, +OK"})
    void onlyNewerRedisAcceptsAPayloadWithoutChecksum(String version, String reply) throws Exception {
        start(version);
        Arrays.fill(payload, payload.length - Long.BYTES, payload.length, (byte) 0);
        assertThat(restore("a 0 payload")).startsWith(reply);
    }

    @Test
    void dumpReturnsThePayloadOfAKey() throws Exception {
        start("valkey-9.1.0");
        data.put("a", "new");
        assertThat(client.call("DUMP a")).isEqualTo(new String(payload, ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"expired", "missing"})
    void dumpReturnsNothingForAKeyThatIsGone(String key) throws Exception {
        start("valkey-9.1.0");
        data.values.put("expired", data.values.get("b").withExpiry(1));
        assertThat(client.call("DUMP " + key)).isEqualTo("nil");
    }
}
