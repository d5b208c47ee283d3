import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RerunTest extends SharedCluster {
    private static int runs;

    @Test
    void passesInTheRerun() {
        use();
        assertTrue(++runs > 1, "the first run fails on purpose");
    }
}
