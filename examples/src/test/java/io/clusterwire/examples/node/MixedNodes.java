package io.clusterwire.examples.node;

import io.clusterwire.testing.Programs;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes every second node in the clusters of a test class a Java node, unless the property {@code live.server} already says which are. */
final class MixedNodes implements BeforeAllCallback, AfterAllCallback {
    private String before = "";

    @Override
    public void beforeAll(ExtensionContext context) {
        before = System.getProperty(Programs.SERVERS, "");
        if (!Programs.servers().contains("java")) {
            System.setProperty(Programs.SERVERS, "java," + Programs.server());
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        System.setProperty(Programs.SERVERS, before);
    }
}
