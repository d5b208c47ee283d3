package io.clusterwire.netty.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class BulkCallsTest {
    @AutoClose
    private final FakeNode node = new FakeNode();

    private final ClusterClient client = node.client().connect();

    @ParameterizedTest
    @ValueSource(ints = {100, 16_383, 16_384, 99_999, 100_000, 1_000_000})
    void shouldSendTheWordsAsTheyWereAtTheCall(int length) throws Exception {
        byte[] value = "v".repeat(length).getBytes(UTF_8);
        List<Object> words = List.of("SET", "é\ud800", value, RespText.bulk("PX"), 42, "".getBytes(UTF_8));
        List<String> expected = List.of("SET", "é?", "v".repeat(length), "PX", "42", "");
        Batch batch = new Batch().add(words);
        CompletableFuture<RespValue> call = client.call(words);
        Arrays.fill(value, (byte) 'x');
        call.get();
        client.pipeline(batch).get(0).get();
        client.transaction(batch).get();
        client.pipeline(batch).get(0).get();
        for (int i = 0; i < 4; i++) {
            assertThat(node.next("SET").words()).isEqualTo(expected);
        }
        assertThat(batch.commands().get(0))
                .containsExactly(
                        "SET", "é\ud800", expected.get(2).getBytes(UTF_8), "PX".getBytes(UTF_8), "42", new byte[0]);
    }
}
