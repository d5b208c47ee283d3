package io.clusterwire.testkit.internal.control;

import java.io.IOException;

/** Takes back the first steps of an operation that has failed. */
interface Undo {
    void run() throws IOException;

    /** Runs the steps. If they fail too, the first failure says so. */
    static void after(Exception failure, Undo steps) {
        try {
            steps.run();
        } catch (IOException | RuntimeException e) {
            failure.addSuppressed(new IllegalStateException("the operation could not be undone: call reset()", e));
        }
    }
}
