package io.clusterwire.netty.node;

import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Saves {@code .ci/mutation} hours. PIT starts a new JVM after each mutant that times out, and that JVM runs all tests
 * only to learn their names, which takes a minute in this module. This extension skips them in that run alone.
 */
public final class MutationDiscovery implements InvocationInterceptor {
    private static final String WORKER = "org.pitest.mutationtest.execute.MutationTestMinion";

    /** For the service loader. */
    public MutationDiscovery() {}

    private static void run(Invocation<Void> invocation) throws Throwable {
        boolean isDiscovery = StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(WORKER)
                        && frame.getMethodName().equals("findTestsForTestClasses")));
        if (isDiscovery) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(invocation);
    }
}
