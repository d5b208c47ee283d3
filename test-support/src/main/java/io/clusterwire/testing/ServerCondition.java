package io.clusterwire.testing;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/** Chooses the servers for every integration test of a module that registers it as a service, and skips the test if there are none. */
public final class ServerCondition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestClass().filter(test -> test.getName().endsWith("IT")).isEmpty()) {
            return ConditionEvaluationResult.enabled("needs no server");
        }
        try {
            System.setProperty(Programs.SERVERS, String.join(",", Programs.servers()));
            return ConditionEvaluationResult.enabled("has a server");
        } catch (TestAbortedException e) {
            return ConditionEvaluationResult.disabled(e.getMessage());
        }
    }
}
