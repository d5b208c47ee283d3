package io.clusterwire.nodes.reply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.clusterwire.nodes.ClusterNode;
import io.clusterwire.nodes.ClusterView;
import io.clusterwire.nodes.NodeRole;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.Reading;
import io.clusterwire.nodes.Shard;
import io.clusterwire.nodes.TopologyException;
import io.clusterwire.resp.RespAggregate;
import io.clusterwire.resp.RespScalar;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No slot of CLUSTER SHARDS loses its owner, and no node changes its role or host, without a problem. */
class ShardRolesTest {
    @Test
    void shouldReadTheWordsOfGarnet() {
        ClusterView view = ReplyReader.viewOfShards(ReplyReader.SHARDS.read(RespAggregate.array(
                shard(0, "id a address 192.0.2.1 role PRIMARY", "id b address 192.0.2.2 role REPLICA health FAILED"))));
        ClusterNode owner = view.owner(0).orElseThrow();
        assertThat(owner.host()).isEqualTo("192.0.2.1");
        assertThat(view.replicasOf(owner.id())).singleElement().matches(node -> node.hasFlag(ClusterNode.FAIL));
    }

    @ParameterizedTest
    @CsvSource({
        "id a ip h role master, id b ip h role replica, '', true",
        "id a ip h role master health fail, id b ip h role master, '', true",
        "id a ip h role master, id b ip h role learner, unknown-flag, true",
        "id a ip h role master, id b ip h role replica health dormant, unknown-flag, true",
        "id a host h role master, id b ip h role replica, bad-address, true",
        "id a ip h role master, id b ip h role master, no-single-primary, true",
        "id a ip h role replica, id b ip h role replica, no-single-primary, true",
        "id a ip h role leader, id b ip h role replica, unknown-flag no-single-primary, false",
        "id a ip h role replica role master, id b ip h role replica, bad-reply, false",
    })
    void shouldReportWhatItCannotTakeAsItIs(String first, String second, String codes, boolean strictAccepts) {
        RespValue reply = RespAggregate.array(shard(0, first, second));
        Reading<List<Shard>> reading = ReplyReader.SHARDS.readLenient(reply);
        assertThat(String.join(
                        " ", reading.problems().stream().map(Problem::code).toList()))
                .isEqualTo(codes);
        if (strictAccepts) {
            assertThat(ReplyReader.SHARDS.read(reply)).isEqualTo(reading.value());
        } else {
            assertThatExceptionOfType(TopologyException.class).isThrownBy(() -> ReplyReader.SHARDS.read(reply));
        }
    }

    @Test
    void shouldNotTurnAnyNodeIntoAReplica() {
        String primary = "id a ip h role master";
        ClusterView view = ReplyReader.viewOfShards(ReplyReader.SHARDS.read(RespAggregate.array(
                shard(0, primary, "id b ip h role learner"),
                shard(1, "id c ip h role master", "id a ip h role replica"))));
        assertThat(view.nodes())
                .extracting(ClusterNode::role)
                .containsExactly(NodeRole.PRIMARY, NodeRole.UNKNOWN, NodeRole.PRIMARY);
        assertThat(view.nodes()).extracting(ClusterNode::primaryId).containsOnlyNulls();
    }

    private static RespValue shard(long slot, String... nodes) {
        return RespAggregate.map(
                RespText.bulk("slots"),
                RespAggregate.array(RespScalar.of(slot), RespScalar.of(slot)),
                RespText.bulk("nodes"),
                RespAggregate.array(Stream.of(nodes).map(ShardRolesTest::node).toArray(RespValue[]::new)));
    }

    private static RespValue node(String words) {
        return RespAggregate.array(Stream.of(words.split(" ", -1))
                .map(word -> RespText.bulk(word.matches("[abc]") ? word.repeat(40) : word))
                .toArray(RespValue[]::new));
    }
}
