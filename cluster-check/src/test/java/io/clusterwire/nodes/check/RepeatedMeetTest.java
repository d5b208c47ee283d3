package io.clusterwire.nodes.check;

import static io.clusterwire.nodes.check.ClusterCheckTest.check;
import static io.clusterwire.nodes.check.ClusterCheckTest.node;
import static io.clusterwire.nodes.check.ClusterCheckTest.only;
import static io.clusterwire.nodes.check.ClusterCheckTest.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.nodes.ClusterNodeBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After CLUSTER MEET with the address of a member, a server briefly lists that address again with a temporary id. */
class RepeatedMeetTest {
    private final ClusterNodeBuilder self = node(1, "myself,master", 1, "0-8191");
    private final ClusterNodeBuilder member = node(2, "master", 2, "8192-16383");
    private final ClusterNodeBuilder handshake = node(3, "handshake", 0, "").host("192.0.2.2");

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1", "192.0.2.2"})
    void shouldTakeAHandshakeWithAConnectedMemberForThatMember(String host) {
        assertThat(check(view(self, member, handshake.host(host))))
                .extracting(Finding::code)
                .contains(Finding.HANDSHAKE)
                .doesNotContain(Finding.DUPLICATE_ADDRESS);
    }

    @ParameterizedTest
    @CsvSource({"master, disconnected", "'master,fail?', connected", "'master,fail', connected"})
    void shouldWarnIfAnotherNodeMayHaveTakenTheAddress(String flags, String link) {
        member.flags(List.of(flags.split(","))).linkState(link);
        assertThat(only(check(view(self, member, handshake)), Finding.DUPLICATE_ADDRESS)
                        .nodes())
                .hasSize(2);
    }

    @Test
    void shouldListTheFieldsOfAnAddressInAFixedOrder() {
        Finding finding = only(check(view(self.host("192.0.2.2"), member)), Finding.DUPLICATE_ADDRESS);

        assertThat(finding.details().get(Finding.DETAIL_ADDRESS)).hasToString("{host=192.0.2.2, port=6379}");
    }

    @Test
    void shouldStillReportTwoMembersAtTheAddress() {
        assertThat(check(view(self.host("192.0.2.2"), member, handshake)))
                .extracting(Finding::code)
                .contains(Finding.DUPLICATE_ADDRESS);
    }
}
