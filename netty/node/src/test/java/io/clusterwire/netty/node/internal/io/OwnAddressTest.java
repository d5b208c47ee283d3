package io.clusterwire.netty.node.internal.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.text.NodesTextReader;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressTest {
    private static ClusterView savedAt(String ip) {
        return NodesTextReader.NODES_CONF.parse("a".repeat(40) + " " + ip + ":1@2 myself,master - 0 0 1 connected 5\n"
                + "b".repeat(40) + " 203.0.113.9:3@4 master - 0 0 2 connected\nvars currentEpoch 7 lastVoteEpoch 6\n");
    }

    /** 203.0.113.0/24 is reserved for documentation. */
    @ParameterizedTest
    @CsvSource({
        "203.0.113.1, 203.0.113.9, 203.0.113.1",
        "203.0.113.1, 203.0.113.1, 203.0.113.1",
        "2001:db8:0:0:0:0:0:1, 2001:db8::9, 2001:db8::1",
        "203.0.113.1, '', ''",
        "0.0.0.0, 203.0.113.9, ''",
        "::, 203.0.113.9, ''",
        "0.0.0.0, 127.0.0.1, 127.0.0.1"
    })
    void shouldChangeOnlyAnOwnAddressAtWhichTheNodeDoesNotListen(String bound, String saved, String expected)
            throws UnknownHostException {
        assertThat(OwnAddress.correct(savedAt(saved), InetAddress.getByName(bound)))
                .isEqualTo(savedAt(expected));
    }
}
