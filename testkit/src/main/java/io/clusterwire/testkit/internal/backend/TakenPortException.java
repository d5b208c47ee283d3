package io.clusterwire.testkit.internal.backend;

import java.io.IOException;
import java.net.BindException;

/** Another program has a port of a node, of its proxy or of its relay. A start with other ports can succeed. */
final class TakenPortException extends IOException {
    private static final long serialVersionUID = 1;

    TakenPortException(String message) {
        super(message);
    }

    /** Recognizes a taken port by the type of the cause, because the system translates the message. */
    static IOException classify(IOException failure) {
        if (!(failure.getCause() instanceof BindException)) {
            return failure;
        }
        IOException taken = new TakenPortException(String.valueOf(failure.getMessage()));
        taken.initCause(failure.getCause());
        return taken;
    }
}
