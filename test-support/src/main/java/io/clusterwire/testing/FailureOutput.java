package io.clusterwire.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Shows on the console what a failed test has printed. The build writes the output of all tests to files, because many
 * tests log failures that they cause on purpose.
 */
public final class FailureOutput implements TestExecutionListener {
    private static final int KEPT_CHARACTERS = 1 << 14;

    private final StringBuilder printed = new StringBuilder();
    private boolean active;

    /** Called by the service loader. */
    public FailureOutput() {}

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        // Only the first launcher is that of the build. Tests of JUnit extensions start others.
        if (System.clearProperty("test.showFailures") != null) {
            active = true;
            System.setOut(copying(System.out));
            System.setErr(copying(System.err));
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (active && result.getStatus() == TestExecutionResult.Status.FAILED && !printed.isEmpty()) {
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8)
                    .println("Output of " + test.getUniqueId() + ":" + System.lineSeparator() + printed);
        }
        printed.setLength(0);
    }

    private synchronized void keep(String text) {
        printed.append(text);
        if (printed.length() > 2 * KEPT_CHARACTERS) {
            printed.delete(0, printed.length() - KEPT_CHARACTERS);
        }
    }

    private PrintStream copying(PrintStream original) {
        OutputStream copy = new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                original.write(bytes, offset, length);
                keep(new String(bytes, offset, length, UTF_8));
            }
        };
        return new PrintStream(copy, true, UTF_8);
    }
}
