package io.clusterwire.nodes.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterNode.OpenSlot;
import io.clusterwire.nodes.ClusterNodeBuilder;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.ServerVersion;
import io.clusterwire.nodes.TopologyFormat;
import io.clusterwire.slot.NodeId;
import io.clusterwire.slot.SlotRange;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node is either refused by the writer, or read back as it was. */
class ReadBackTest {
    private static final ServerVersion NEWEST = ServerVersion.valkey(9, 2, 0);
    private static final String ID = "a".repeat(40);
    private static final List<String> PIECES = List.of(
            "", "a", ID, "\"", "'", "\\", " ", "\t", "\n", "\r", "\1", "-", "[", "]", ":", "@", "1", "é", "vars",
            "txt:", "\ufeff", "->-");

    private final Random random = new Random(1);

    @ParameterizedTest
    @EnumSource(names = {"NODES", "NODES_CONF"})
    void shouldReadBackWhatItDoesNotRefuse(TopologyFormat format) {
        int written = 0;
        for (int i = 0; i < 20_000; i++) {
            ByteBuf out = Unpooled.buffer();
            ClusterNode node;
            try {
                node = anyNode(format);
                write(ClusterView.of(format, List.of(node)), out);
            } catch (IllegalArgumentException refused) {
                assertThat(out.isReadable()).isFalse();
                continue;
            }
            NodesTextReader reader =
                    format == TopologyFormat.NODES ? NodesTextReader.NODES : NodesTextReader.NODES_CONF;
            assertThat(reader.parseLenient(ByteBufUtil.getBytes(out)).value().nodes())
                    .as(out.toString(UTF_8))
                    .containsExactly(node);
            written++;
        }
        assertThat(written).isGreaterThan(5000);
    }

    private ClusterNode anyNode(TopologyFormat format) {
        ClusterNodeBuilder node = ClusterNode.builder(id())
                .host(text("h"))
                .port(1)
                .busPort(2)
                .hostname(text("h"))
                .flags(List.of(text("master")))
                .primaryId(id())
                .linkState("c" + text(""))
                .addSlots(0, 5)
                .migrating(List.of(new OpenSlot(new SlotRange(1, 1), id())));
        return (format == TopologyFormat.NODES ? node : node.aux(Map.of("nodename", text("n")))).build();
    }

    private NodeId id() {
        return NodeId.of(text(ID).getBytes(UTF_8));
    }

    private String text(String usual) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(3); i >= 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return random.nextInt(5) == 0 ? text.toString() : usual;
    }

    private static void write(ClusterView view, ByteBuf out) {
        if (view.format() == TopologyFormat.NODES) {
            NodesTextWriter.writeNodes(view, NEWEST, out);
        } else {
            NodesTextWriter.writeConf(view, NEWEST, out);
        }
    }

    @Test
    void shouldRefuseAnIdThatWouldLoseItsQuotes() {
        ClusterView view = NodesTextReader.NODES_CONF
                .parseLenient("'\"ab\"' 10.0.0.1:6379@16379 master - 0 0 1 connected 0-5\n")
                .value();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> write(view, Unpooled.buffer()))
                .withMessageStartingWith("id: ");
    }

    @ParameterizedTest
    @CsvSource({"55535, 65535", "55536, 0"})
    void shouldAssumeOnlyABusPortThatExists(int port, int busPort) {
        ByteBuf out = Unpooled.buffer();
        write(NodesTextReader.NODES.parse(ID + " h:" + port + " master - 0 0 1 connected\n"), out);
        assertThat(NodesTextReader.NODES.parse(out).nodes().get(0).busPort()).isEqualTo(busPort);
    }

    @ParameterizedTest
    @CsvSource({
        "tls-port=65535, true",
        "tls-port=65536, false",
        "client-tcp-port=x, false",
        "replica-priority=4294967295, true",
        "replica-priority=4294967296, false",
        "replica-priority=, false"
    })
    void shouldReportAFieldThatIsNoNumber(String field, boolean valid) {
        assertThat(NodesTextReader.NODES_CONF
                        .parseLenient(ID + " h:1@2,," + field + " master - 0 0 1 connected\n")
                        .problems())
                .extracting(Problem::code)
                .isEqualTo(valid ? List.of() : List.of(Problem.BAD_NUMBER));
    }
}
