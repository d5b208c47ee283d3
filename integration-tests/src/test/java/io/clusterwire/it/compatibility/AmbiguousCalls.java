package io.clusterwire.it.compatibility;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Finds calls of a release that a new overload makes ambiguous. Revapi does not notice these: {@code f(null)}, or
 * {@code f(any())} of a mock, stops compiling when {@code f(B)} is added beside {@code f(A)}.
 *
 * <p>The compiler decides. Each public method and constructor of the release is called with {@code null} in every
 * combination of its arguments, and these calls are compiled against the release and against the new jars.
 *
 * <p>{@code .ci/api-check} runs this program with three class paths: the released jars, the new jars, and the
 * dependencies. The exit status is 1 if a call has become ambiguous.
 */
final class AmbiguousCalls {
    private static final String AMBIGUOUS = "compiler.err.ref.ambiguous";
    /** A call of a generic method through its bridge has arguments that do not fit. Other errors spoil the check. */
    private static final String EXPECTED_ERRORS = AMBIGUOUS + "|compiler.err.(cant.apply.symbols?|prob.found.req)";

    private AmbiguousCalls() {}

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        String dependencies = File.pathSeparator + arguments[2];
        List<String> calls = callsOf(arguments[0], arguments[0] + dependencies);
        Map<String, String> before = errors(calls, arguments[0] + dependencies);
        if (calls.isEmpty() || !before.values().stream().allMatch(code -> code.matches(EXPECTED_ERRORS))) {
            before.values().removeIf(code -> code.matches(EXPECTED_ERRORS));
            throw new IllegalStateException("The release has no calls, or these cannot be checked: " + before);
        }
        Map<String, String> broken = errors(calls, arguments[1] + dependencies);
        broken.keySet().removeAll(before.keySet());
        broken.forEach(
                (call, code) -> System.out.println((code.equals(AMBIGUOUS) ? "now ambiguous" : code) + ": " + call));
        System.out.println(broken.size() + " of " + (calls.size() - before.size()) + " released calls do not compile");
        System.exit(broken.isEmpty() ? 0 : 1);
    }

    private static List<String> callsOf(String jars, String classPath) throws IOException, ClassNotFoundException {
        Set<String> calls = new TreeSet<>();
        try (var loader = ApiClasses.loader(classPath)) {
            ApiClasses.of(jars, loader).forEach(type -> addCalls(type, calls));
        }
        return List.copyOf(calls);
    }

    private static void addCalls(Class<?> type, Set<String> calls) {
        String name = type.getCanonicalName();
        for (Method method : type.getMethods()) {
            String receiver = Modifier.isStatic(method.getModifiers()) ? name : "((" + name + ") null)";
            addCalls(receiver + "." + method.getName(), method, calls);
        }
        if (!Modifier.isAbstract(type.getModifiers())) {
            for (Executable constructor : type.getConstructors()) {
                addCalls("new " + name, constructor, calls);
            }
        }
    }

    private static void addCalls(String callee, Executable target, Set<String> calls) {
        List<Class<?>> declared = List.of(target.getParameterTypes());
        if (!declared.stream().allMatch(ApiClasses::isPublic)) {
            return;
        }
        addCalls(callee, declared, List.of(), calls);
        for (int count = 0; target.isVarArgs() && count <= 2; count++) {
            List<Class<?>> spread = new ArrayList<>(declared.subList(0, declared.size() - 1));
            spread.addAll(
                    Collections.nCopies(count, declared.get(declared.size() - 1).getComponentType()));
            addCalls(callee, spread, List.of(), calls);
        }
    }

    /** Continues a list of arguments in every way: with a value of the declared type, or with a bare null. */
    private static void addCalls(String callee, List<Class<?>> types, List<String> start, Set<String> calls) {
        if (start.size() == types.size()) {
            calls.add(callee + "(" + String.join(", ", start) + ");");
            return;
        }
        Class<?> type = types.get(start.size());
        String cast = "(" + type.getCanonicalName() + ") ";
        List<String> choices = type.isPrimitive()
                ? List.of(type == boolean.class ? "false" : cast + "0")
                : List.of(cast + "null", "null");
        for (String choice : choices) {
            List<String> longer = new ArrayList<>(start);
            longer.add(choice);
            addCalls(callee, types, longer, calls);
        }
    }

    /** Returns the calls that do not compile, each with the compiler's code for the error. */
    private static Map<String, String> errors(List<String> calls, String classPath) throws IOException {
        // Call number n is on line n + 2.
        String source = "class Calls { void all() throws Throwable {\n" + String.join("\n", calls) + "\n} }";
        JavaFileObject file = new SimpleJavaFileObject(URI.create("string:///Calls.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return source;
            }
        };
        var found = new DiagnosticCollector<JavaFileObject>();
        List<String> options = List.of("-cp", classPath, "-proc:none", "-Xmaxerrs", "" + Integer.MAX_VALUE);
        ((JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, found, options, null, List.of(file)))
                .analyze();
        Map<String, String> errors = new TreeMap<>();
        for (Diagnostic<?> diagnostic : found.getDiagnostics()) {
            if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
                errors.put(calls.get((int) diagnostic.getLineNumber() - 2), diagnostic.getCode());
            }
        }
        return errors;
    }
}
