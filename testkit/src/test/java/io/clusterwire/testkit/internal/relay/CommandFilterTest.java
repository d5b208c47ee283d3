package io.clusterwire.testkit.internal.relay;

import static io.clusterwire.testing.PlainClient.request;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class CommandFilterTest {
    private static String pass(String bytes, int size, BiConsumer<ByteBuf, ByteBuf> filter) {
        StringBuilder result = new StringBuilder();
        ByteBuf in = Unpooled.buffer();
        for (int from = 0; from < bytes.length(); from += size) {
            in.writeCharSequence(bytes.substring(from, Math.min(bytes.length(), from + size)), ISO_8859_1);
            ByteBuf out = Unpooled.buffer();
            filter.accept(in, out);
            in.discardReadBytes();
            result.append(out.toString(ISO_8859_1));
        }
        return result.toString();
    }

    @Test
    void onlyTheCommandAndItsErrorChangeHoweverTheBytesAreSplit() {
        Refusal set = Refusal.of("SET", "OOM no");
        String requests = request("ECHO " + request("PSYNC") + request("SET a 1")) + "\r\n*0\r\nSETEX a 1 \u00ff\n";
        String error = "-ERR unknown command '" + set.marker() + "'\r\n";
        String replies = "$" + error.length() + "\r\n" + error + "\r\n*1\r\n" + error + "-ERR other\r\n>1\r\n+a-\r\n";
        for (int size = 1; size < 400; size++) {
            CommandFilter filter = new CommandFilter(Map.of("set", set), false);
            assertThat(pass(requests + request("SET a 1") + "set a 2\n*x\r\nrest", size, filter::requests))
                    .isEqualTo(requests + (set.substitute() + "\r\n").repeat(2) + "*x\r\nrest");
            assertThat(pass(replies + error + replies + "?rest", size, filter::replies))
                    .isEqualTo(replies + "-OOM no\r\n" + replies + "?rest");
        }
    }
}
