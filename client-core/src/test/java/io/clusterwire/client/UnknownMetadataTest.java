package io.clusterwire.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientCore.Event;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client works with servers whose reply to CLUSTER SLOTS has a new field of any type. */
class UnknownMetadataTest {
    private static final InetSocketAddress NODE = new InetSocketAddress("192.0.2.1", 1);

    @ParameterizedTest
    @ValueSource(strings = {":5", ",1.5", "#t", "_", "*2\r\n:1\r\n+x", "%1\r\n+ip\r\n~1\r\n_", "-ERR not known"})
    void routesCommands(String value) {
        String slots = "*1\r\n*3\r\n:0\r\n:16383\r\n*4\r\n+192.0.2.1\r\n:1\r\n+" + "a".repeat(40)
                + "\r\n%1\r\n+later\r\n" + value + "\r\n";
        ClientCore<String> core = new ClientCore<>(ClientOptions.DEFAULT, List.of(NODE), 1, 0);
        core.submit("call", 0, "GET", "k");

        assertThat(serve(core, slots)).isEqualTo(Event.REPLY);
        assertThat(core.replyNode()).isEqualTo(NODE);
    }

    /** Answers all commands, and returns the first event that is not about a connection. */
    private static Event serve(ClientCore<String> core, String slots) {
        while (true) {
            Event event = core.next();
            if (event == Event.OPEN) {
                core.connected(core.link(), 0);
            } else if (event == Event.OUTPUT) {
                int link = core.link();
                StringBuilder replies = new StringBuilder();
                for (String line :
                        core.writeTo(Unpooled.buffer()).toString(US_ASCII).split("\r\n", -1)) {
                    String reply = switch (line) {
                        case "HELLO" -> "%0\r\n";
                        case "SLOTS" -> slots;
                        case "CLIENT", "MYID" -> "-ERR\r\n";
                        case "GET" -> "+v\r\n";
                        default -> "";
                    };
                    replies.append(reply);
                }
                core.received(link, Unpooled.copiedBuffer(replies, US_ASCII), 0);
            } else if (event != Event.CLOSE) {
                return event;
            }
        }
    }
}
