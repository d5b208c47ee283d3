package io.clusterwire.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.bus.NodeFlags;
import io.clusterwire.node.internal.state.Address;
import io.clusterwire.node.internal.wire.Frame;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which members the gossip names after a peer has lost their addresses. The core is node 0 of 30. */
class LostAddressGossipTest extends TestNode {
    private static final int NODES = 30;
    private static final int SAMPLE = 3;
    private static final int PEER = 1;
    private static final int MEMBER = 29;

    LostAddressGossipTest() {
        super(0);
        start(new LargeCluster(NODES).view(0), LargeCluster.OPTIONS, 5000);
    }

    private void reportLost(int member) {
        gossip(PEER, id(member), NodeFlags.PFAIL | NodeFlags.NOADDR, Address.UNKNOWN, 0);
    }

    private List<Integer> namedTo(int receiver) {
        Frame reply = replyTo(receiver);
        return Arrays.stream(reply.gossipIndex, 0, reply.gossipCount).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    void shouldNameAllLostMembersAndStillSampleTheOthers(int count) {
        List<Integer> lost =
                IntStream.rangeClosed(1, count).mapToObj(i -> 4 * i).toList();
        lost.forEach(this::connect);
        Set<Integer> everNamed = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            lost.forEach(this::reportLost);
            List<Integer> named = namedTo(PEER);
            assertThat(named).containsAll(lost).doesNotHaveDuplicates();
            everNamed.addAll(named);
        }
        assertThat(everNamed).hasSize(NODES - 2).doesNotContain(0, PEER);
    }

    @Test
    void shouldAnswerAReportOnce() {
        connect(MEMBER);
        reportLost(MEMBER);
        assertThat(namedTo(PEER)).contains(MEMBER).hasSize(SAMPLE + 1);
        assertThat(namedTo(PEER)).hasSize(SAMPLE);
    }

    @Test
    void shouldNotAddAMemberThatIsOnlySuspected() {
        connect(MEMBER);
        report(PEER, MEMBER);
        assertThat(namedTo(PEER)).hasSize(SAMPLE);
    }

    @Test
    void shouldNotAddAMemberThatHasNotReplied() {
        reportLost(MEMBER);
        assertThat(namedTo(PEER)).hasSize(SAMPLE);
    }

    @Test
    void shouldNotNameAMemberToItself() {
        connect(MEMBER);
        reportLost(MEMBER);
        assertThat(namedTo(MEMBER)).doesNotContain(MEMBER);
    }

    @Test
    void shouldNotNameAMemberThatItHasForgottenSinceTheReport() {
        connect(MEMBER);
        reportLost(MEMBER);
        forget(MEMBER);
        assertThat(namedTo(PEER)).doesNotContain(MEMBER);
    }

    @Test
    void shouldNameAMemberOnceThatItHasLostSinceTheReport() {
        connect(MEMBER);
        reportLost(MEMBER);
        replace(MEMBER);
        assertThat(namedTo(PEER)).containsOnlyOnce(MEMBER);
    }
}
