package io.clusterwire.client.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.resp.RespText;
import io.clusterwire.slot.SlotSet;
import org.junit.jupiter.api.Test;

class NodeFactsTest {
    private static final String MYSELF = "Node-1 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-9 ";

    @Test
    void seesAMigrationWhateverFormTheIdsHave() {
        String text = MYSELF + "[9->-Node-2]\nNode-3 127.0.0.1:7002@17002 slave Node-1 0 0 1 connected\n";
        assertThat(NodeFacts.ofNodes(RespText.bulk(text), "run").slots()).isEqualTo(SlotSet.parse("0-8"));
    }

    @Test
    void takesNoSlotsFromALineThatIsInvalid() {
        assertThat(NodeFacts.ofNodes(RespText.bulk(MYSELF + "[9?]\n"), "run")).isNull();
    }
}
