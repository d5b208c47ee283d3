package io.clusterwire.netty.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.ChildJvm;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class ExitTest {
    @ParameterizedTest
    @ValueSource(strings = {"in a task", "in stop", "while the hook waits"})
    void shouldLetTheJvmEndIfTheLoopExitsAndAHookCloses(String when) throws Exception {
        assertThat(ChildJvm.runToExit(7, Exiting.class, when))
                .contains("the store is not stopped: the event loop is blocked in System.exit");
    }

    static final class Exiting {
        private Exiting() {}

        public static void main(String[] arguments) throws Exception {
            NettyNode node = NettyNode.builder(new TestStore() {
                        @Override
                        public void stop(boolean save) {
                            System.exit(7);
                        }
                    })
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(node::close));
            switch (arguments[0]) {
                case "in a task" -> node.eventLoop().execute(() -> System.exit(7));
                case "in stop" -> node.close();
                default -> System.exit(7); // The hook stops the store.
            }
        }
    }
}
