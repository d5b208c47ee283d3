package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A name has several addresses, and only the last one leads to the cluster. */
@Timeout(120)
class SeveralAddressesTest {
    @AutoClose
    private final FakeNode first = new FakeNode();

    @AutoClose
    private final FakeNode healthy = new FakeNode();

    @Test
    void shouldLeaveASilentAddressBeforeTheCoreDoes() throws Exception {
        first.replies.put("HELLO", "");
        ClusterClient client = connect();
        assertThat(client.call("GET", "k").get().text()).isEqualTo("k");
        assertThat(client.counters().get().closedLinks()).doesNotContainKey("silent");
    }

    @Test
    void shouldLeaveAnAddressThatLoadsItsData() throws Exception {
        first.replies.put("HELLO", "-LOADING the dataset is being loaded\r\n");
        assertThat(connect().call("GET", "k").get().text()).isEqualTo("k");
    }

    @Test
    void shouldStayWithTheAddressOfAMemberThatWorks() throws Exception {
        first.replies.put("HELLO", "-LOADING the dataset is being loaded\r\n");
        healthy.reportedHost = "cluster.test";
        ClusterClient client = connect();
        client.call("GET", "k").get();
        first.drain();
        for (int i = 0; i < 3; i++) {
            healthy.next("GET").channel().close().sync();
            client.call("GET", "k").get();
        }
        assertThat(first.drain()).isEmpty();
    }

    @Test
    void shouldTryTheOldestFailureFirstAndWaitLongerAfterEachSilence() {
        AddressOrder order = new AddressOrder();
        List<InetSocketAddress> all = List.of(first.address, healthy.address);
        assertThat(order.silenceLimit(first.address)).isEqualTo(2_000);
        for (long limit : new long[] {4_000, 8_000, 16_000, 16_000}) {
            order.failed(first.address, true);
            assertThat(order.sort(all)).startsWith(healthy.address);
            order.failed(healthy.address, false);
            assertThat(order.sort(all)).startsWith(first.address);
            assertThat(order.silenceLimit(first.address)).isEqualTo(limit);
        }
        assertThat(order.silenceLimit(healthy.address)).isEqualTo(2_000);
    }

    private ClusterClient connect() {
        ClientBuilder builder = healthy.client("redis://cluster.test")
                .options(ClientOptions.DEFAULT.withTimeout(Duration.ofMinutes(1)));
        builder.resolver = name -> name.isUnresolved() ? List.of(first.address, healthy.address) : List.of(name);
        return builder.connect();
    }
}
