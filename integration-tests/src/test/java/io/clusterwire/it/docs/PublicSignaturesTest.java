package io.clusterwire.it.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleDescriptor;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The files in {@code config/api} list the public signatures of the stable libraries and the client, so that each
 * change of one shows in a
 * diff. They have what Revapi does not compare: constants of enums, null marks, varargs and the types of other libraries.
 */
class PublicSignaturesTest {
    /** The lines of {@code javap -v} with a declaration, a permitted subclass, or an annotation and its position. */
    private static final Pattern SIGNATURE =
            Pattern.compile("( {2})?(public|protected|final|abstract|class|interface) (?!.*#\\d+=).*"
                    + "|PermittedSubclasses:| {2}io/clusterwire/\\S+"
                    + "| {2,6}\\d+: #\\d+\\(\\): .*"
                    + "| {4,8}org\\.jspecify\\..*");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "slot-hashing",
                "resp-codec",
                "nodes-parser",
                "cluster-bus-codec",
                "command-routing",
                "netty/resp",
                "client-core",
                "netty/client"
            })
    void shouldListTheCurrentSignatures(String module) throws Exception {
        Path classes = Path.of("..", module, "target", "classes");
        StringBuilder listing = new StringBuilder();
        for (String name : visibleTypes(classes)) {
            listing.append(signatures(classes.resolve(name.replace('.', '/') + ".class")));
        }
        String file = module.replace('/', '-') + ".api";
        Path current = Files.createDirectories(Path.of("target", "api")).resolve(file);
        Files.writeString(current, listing);

        assertThat(current)
                .as("If the change is intended, copy integration-tests/target/api/*.api to config/api")
                .hasSameTextualContentAs(Path.of("..", "config", "api", file));
    }

    /** Returns the exported packages, their public types, and the supertypes of the module that those inherit from. */
    private static Set<String> visibleTypes(Path classes) throws IOException, ClassNotFoundException {
        Set<String> names = new TreeSet<>();
        for (String exported : exportedPackages(classes)) {
            names.add(exported + ".package-info");
            try (Stream<Path> files = Files.list(classes.resolve(exported.replace('.', '/')))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = exported + "." + file.getFileName().toString().replaceFirst("\\.class$", "");
                    Class<?> type = Class.forName(name, false, PublicSignaturesTest.class.getClassLoader());
                    if (isVisible(type)) {
                        addWithSupertypes(type, classes, names);
                    }
                }
            }
        }
        return names;
    }

    private static List<String> exportedPackages(Path classes) throws IOException {
        try (InputStream in = Files.newInputStream(classes.resolve("module-info.class"))) {
            return ModuleDescriptor.read(in).exports().stream()
                    .filter(exports -> !exports.isQualified())
                    .map(ModuleDescriptor.Exports::source)
                    .toList();
        }
    }

    private static boolean isVisible(Class<?> type) {
        return (type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static void addWithSupertypes(Class<?> type, Path classes, Set<String> names) {
        if (Files.exists(classes.resolve(type.getName().replace('.', '/') + ".class"))) {
            names.add(type.getName());
            Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                    .forEach(parent -> addWithSupertypes(parent, classes, names));
        }
    }

    private static String signatures(Path file) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int status = ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(out, out, "-v", "-protected", "-constants", file.toString());
        assertThat(status).as(text.toString()).isZero();
        return text.toString()
                .replaceAll("(?ms)^(Record|NestMembers):$.*?(?=^\\S|\\z)", "") // These include private members.
                .lines()
                .filter(SIGNATURE.asMatchPredicate())
                .map(line -> line.replaceFirst("\\d+: #\\d+\\(\\): ", ""))
                .collect(joining("\n", "", "\n\n"));
    }
}
