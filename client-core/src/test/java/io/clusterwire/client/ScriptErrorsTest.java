package io.clusterwire.client;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptErrorsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.",
                "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
                "LOADING Redis is loading the dataset in memory",
                "MOVED 15495 B:1"
            })
    void givesTheCallerARefusalThatItsScriptMayHaveMade(String error) {
        String source = "redis.call('INCR', KEYS[1]) return redis.error_reply(\"" + error + "\")";
        assertIsReply(error, "EVAL", source, "1", "a");
        assertIsReply(error, "FCALL", "fail", "1", "a", error);
    }

    @Test
    void retriesAtAMigratingKvrocksOnlyIfTheScriptCannotPassTheErrorOn() {
        String error = "TRYAGAIN Can't write to slot being migrated which is in write forbidden phase";
        assertIsReply(error, "EVAL", "redis.call('INCR', KEYS[1]) return redis.pcall('INCR', 'b')", "1", "a");

        Scenario scenario = new Scenario(ClientOptions.DEFAULT).run().call("EVAL x 1 a", CallOptions.DEFAULT);
        scenario.nodes.reply("A", "-" + error);
        scenario.after(500).expect(List.of("A: EVAL x 1 a", "A: EVAL x 1 a"));
    }

    private static void assertIsReply(String error, String... words) {
        Scenario scenario = new Scenario(ClientOptions.DEFAULT).run();
        scenario.core.submit("script", 0, words);
        scenario.run().nodes.reply("A", "-" + error);
        scenario.after(5_000).expect(List.of("A: " + String.join(" ", words), "script = -" + error));
    }
}
