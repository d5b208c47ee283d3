package io.clusterwire.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.cli.console.ExitStatus;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Collects and plans after a rolling restart. Each node at 192.0.2.N lists 192.0.2.9N for itself. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class RestartedNodesTest extends MockedScripts {
    /** A mock of redis-cli. The host 192.0.2.50 is a load balancer, and former addresses do not reply. */
    private static final String NODES = """
        printf '%s\\n' "$2 $5 $6" >> calls
        case "$2 $5 $6" in
            192.0.2.9?\\ *) exit 1 ;;
            *NODES) sed "s/[0-9]*:$4@1$4 /$former$4:$4@1$4 myself,/" view ;;
            *CLIENT\\ INFO) cat client ;;
            *) echo ERR unknown command ;;
        esac
        """;

    private String collect(String seed, boolean restarted, String clientInfo) throws Exception {
        Files.writeString(
                folder.resolve("view"), ids(HEALTHY.replace("myself,", "").replace("127.0.0.", "192.0.2.")));
        Files.writeString(folder.resolve("client"), clientInfo + "\n");
        Files.writeString(folder.resolve("mock"), "former=" + (restarted ? "9" : "") + "\n" + NODES);
        Files.writeString(
                folder.resolve("script"), nodes("", "collect", "sh mock").out());
        return execute(List.of("sh", "script", seed)).out();
    }

    private List<String> calls() throws Exception {
        return Files.readAllLines(folder.resolve("calls"));
    }

    @Test
    void shouldTryOnlyTheFormerAddressOfTheFirstNode() throws Exception {
        String dump = collect("192.0.2.1:1", true, "");

        assertThat(dump.lines())
                .filteredOn(line -> line.endsWith("> CLUSTER NODES"))
                .hasSize(4);
        assertThat(calls())
                .filteredOn(call -> call.startsWith("192.0.2.9"))
                .containsExactly("192.0.2.91 CLUSTER NODES");
    }

    @Test
    void shouldLeaveALoadBalancerForTheListedAddress() throws Exception {
        assertThat(collect("192.0.2.50:1", false, "")).doesNotContain("queried_address");
        assertThat(calls())
                .filteredOn(call -> call.startsWith("192.0.2.50"))
                .containsExactly("192.0.2.50 CLUSTER NODES");
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1:1, id=3 laddr=192.0.2.1:1 fd=8, own",
        "[2001:db8::1]:1, id=3 laddr=[2001:db8::1]:1 fd=8, own",
        "[2001:db8:0:0:0:0:0:1]:1, id=3 laddr=[2001:db8::1]:1 fd=8, unknown",
        "[2001:db8::50]:1, id=3 laddr=[2001:db8::1]:1 fd=8, other",
        "192.0.2.50:1, id=3 laddr=192.0.2.1:1 fd=8, other",
        "192.0.2.1:1, id=3 laddr=127.0.0.1:1 fd=8, unknown",
        "192.0.2.1:1, NOPERM, unknown"
    })
    void shouldNoteWhetherTheQueriedAddressIsTheNodesOwn(String seed, String reply, String noted) throws Exception {
        assertThat(collect(seed, true, reply)).containsOnlyOnce("\nqueried_address:" + noted + "\n");
    }

    @Test
    void shouldMeetTheNodesAtTheirNewAddresses() throws Exception {
        assertThat(nodes(collect("192.0.2.1:1", true, ""), "check", "sh mock").out())
                .contains(" meet 192.0.2.1:1.")
                .doesNotContain(" meet 192.0.2.9");
    }

    @Test
    void shouldForceAPlanWithTheNewAddresses() throws Exception {
        String dump = collect("192.0.2.1:1", true, "");
        String plan = "plan --from aa --to bb --slots 2 --format commands";

        assertThat(nodes(dump, plan, "sh mock").status()).isEqualTo(ExitStatus.FINDINGS);
        assertThat(nodes(dump, plan + " --force", "sh mock").out())
                .contains(ids("\nmove 192.0.2.1 1 <a> 192.0.2.2 2 <b> "));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1:1", "192.0.2.91:1"})
    void shouldFindANodeOfAPlanByItsNewAndItsListedAddress(String address) throws Exception {
        String plan = "plan --force --from " + address + " --to bb --slots 2 --format commands";

        assertThat(nodes(collect("192.0.2.1:1", true, ""), plan, "sh mock").out())
                .contains(ids("\nmove 192.0.2.1 1 <a> "));
    }
}
