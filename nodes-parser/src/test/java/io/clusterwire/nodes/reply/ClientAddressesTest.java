package io.clusterwire.nodes.reply;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Endpoint;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.reply.ReplyWriter.PreferredEndpoint;
import io.clusterwire.nodes.text.NodesTextReader;
import io.clusterwire.resp.RespValue;
import io.clusterwire.resp.RespValueReader;
import io.clusterwire.resp.RespWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address that each kind of client gets. A live test compares the same rules with servers. */
class ClientAddressesTest {
    private static final String ANNOUNCED = "client-tls-port=32,client-tcp-port=31,client-ipv6=::6,client-ipv4=4.4.4.4";

    /** The port and fields in nodes.conf; the client; the address in NODES and SLOTS; the host, plain port and TLS port in SHARDS. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "valkey-9.1|1|ALL,tls-port=2|default|4.4.4.4:31|4.4.4.4 31 32",
                "valkey-9.1|1|ALL,tls-port=2|tls ipv6|::6:32|::6 31 32",
                "valkey-9.1|1|ALL,tls-port=0|plain|4.4.4.4:31|4.4.4.4 31 0",
                "valkey-9.1|1|client-ipv4=4.4.4.4|ipv6|h:1|h 1 0",
                "valkey-8.1|1|ALL,tls-port=2|default|4.4.4.4:1|4.4.4.4 1 2",
                "redis-8.8|1|ALL,tls-port=2|ipv6|h:1|h 1 2",
                "redis-8.8|2|tcp-port=1|default|h:2|h 1 2",
                "redis-8.8|2|tcp-port=1|plain|h:1|h 1 2",
                "redis-8.8|2|tcp-port=0|default|h:2|h 0 2",
                "redis-8.8|0|tls-port=2|default|h:2|h 0 2",
                "valkey-9.1|2|ALL,tcp-port=0|default|4.4.4.4:32|4.4.4.4 0 32",
            })
    void shouldWriteWhatTheClientGets(
            String release, int port, String fields, String client, String address, String inShards) {
        ServerVersion version = ServerVersion.parse(release);
        ClusterView saved = NodesTextReader.NODES_CONF.parse("a".repeat(40) + " h:" + port + "@9,,"
                + fields.replace("ALL", ANNOUNCED) + " myself,master - 0 0 1 connected 0-5\n");
        ClusterView view = client.equals("default")
                ? saved
                : ReplyWriter.forClient(saved, version, client.contains("tls"), client.contains("ipv6"));

        ClusterNode line = ReplyReader.NODES
                .read(written(out -> ReplyWriter.writeNodes(view, version, out)))
                .nodes()
                .get(0);
        assertThat(line.host() + ":" + line.port()).isEqualTo(address);
        assertThat(ReplyReader.SLOTS
                        .read(written(out -> ReplyWriter.writeSlots(view, version, PreferredEndpoint.IP, out)))
                        .get(0)
                        .nodes()
                        .get(0)
                        .endpoint())
                .hasToString(address);
        Endpoint shard = ReplyReader.SHARDS
                .read(written(out -> ReplyWriter.writeShards(view, version, PreferredEndpoint.IP, out)))
                .get(0)
                .nodes()
                .get(0)
                .endpoint();
        assertThat(shard.host() + " " + shard.port() + " " + shard.tlsPort()).isEqualTo(inShards);
        assertThat(shard.ip()).isEqualTo(shard.host());
    }

    private static RespValue written(Consumer<RespWriter> reply) {
        ByteBuf bytes = Unpooled.buffer();
        reply.accept(new RespWriter().wrap(bytes));
        return new RespValueReader(push -> {}).next(bytes);
    }
}
