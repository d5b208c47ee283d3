package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.testing.PlainClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A store declares a command with a count of keys. */
class DeclaredKeyCountTest extends NodeFixture {
    private static Store declaring(String table) {
        return new TestStore() {
            @Override
            public List<CommandDescription> commands() {
                return CommandDescription.parse(table);
            }
        };
    }

    @Test
    void shouldRefuseASubcommandWithACount() {
        assertThatThrownBy(builder(declaring("mine|get -3 readonly,numkeys=2"))::start)
                .hasMessageContaining("mine|get cannot be routed");
    }

    @Test
    void shouldRouteByTheCountedKeys() throws Exception {
        PlainClient client = connect(serving(builder(declaring("mine -3 write,movablekeys,numkeys=2"))));
        assertThat(client.call("MINE f 2 {a}1 {a}2 b")).isEmpty();
        assertThat(client.call("MINE f 0 a b")).isEmpty();
        assertThat(client.call("MINE f 2 a b")).startsWith("-CROSSSLOT");
    }
}
