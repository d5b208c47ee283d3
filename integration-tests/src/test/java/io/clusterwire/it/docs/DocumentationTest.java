package io.clusterwire.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Java code in the Markdown pages is code that the build compiles: each snippet is a part of some source file, wherever its lines break.
 * A line {@code // ...} stands for lines that are left out.
 */
class DocumentationTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern SNIPPET = Pattern.compile("(?ms)^```java\\n(.*?)^```$");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:\\s]+)(#[^)]*)?\\)");
    private static final Pattern SECTION_LINK = Pattern.compile("\\]\\(([^)#:\\s]+\\.md)?#([^)]*)\\)");

    private static final Pattern INLINE_CODE = Pattern.compile("(?ms)^ *```.*?```|`([^`]+)`");
    private static final Pattern CLASS = Pattern.compile("^(?:new |@)?([A-Z][a-z]\\w*)(?:$|[.(<])");
    private static final Pattern DECLARED_OR_IMPORTED =
            Pattern.compile("(?m)^(?:[a-z @-]*(?:class|interface|record|enum) |import [a-z0-9.]+)([A-Z]\\w*)");

    /** Names from other projects that no source file imports. */
    private static final Set<String> FOREIGN = Set.of("EpollEventLoopGroup", "Unsafe");

    private static final List<String> SOURCES = new ArrayList<>();
    private static final Set<String> CLASSES = new HashSet<>(FOREIGN);

    @BeforeAll
    static void readSources() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            for (Path file : files.filter(DocumentationTest::isSource).toList()) {
                String source = Files.readString(file);
                SOURCES.add(dense(source));
                DECLARED_OR_IMPORTED.matcher(source).results().forEach(name -> CLASSES.add(name.group(1)));
            }
        }
    }

    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file -> file.toString().endsWith(".md") && !isBuilt(file))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldShowCodeThatIsCompiled(Path page) throws IOException {
        Matcher snippet = SNIPPET.matcher(Files.readString(page));
        while (snippet.find()) {
            for (String part : snippet.group(1).split("(?m)^\\s*// \\.\\.\\.$", -1)) {
                String wanted = dense(part);
                assertThat(SOURCES.stream().anyMatch(source -> source.contains(wanted)))
                        .as("%s: no source file contains the snippet%n%s", ROOT.relativize(page), part)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldLinkToFilesThatExist(Path page) throws IOException {
        Matcher link = LINK.matcher(Files.readString(page));
        while (link.find()) {
            assertThat(page.resolveSibling(link.group(1)))
                    .as("%s: link to %s", ROOT.relativize(page), link.group(1))
                    .exists();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldLinkToSectionsThatExist(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        Matcher link = SECTION_LINK.matcher(Files.readString(page));
        while (link.find()) {
            Path target = link.group(1) == null ? page : page.resolveSibling(link.group(1));
            if (Files.readAllLines(target).stream()
                    .filter(line -> line.matches("#+ .*"))
                    .map(heading -> heading.replaceAll("^#+ |[^\\w -]", "").replace(' ', '-'))
                    .noneMatch(link.group(2)::equalsIgnoreCase)) {
                broken.add(link.group());
            }
        }
        assertThat(broken).as("links in %s", ROOT.relativize(page)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void shouldNameClassesThatExist(Path page) throws IOException {
        List<String> unknown = INLINE_CODE
                .matcher(Files.readString(page))
                .results()
                .filter(code -> code.group(1) != null)
                .flatMap(code -> CLASS.matcher(code.group(1)).results())
                .map(name -> name.group(1))
                .filter(name -> !CLASSES.contains(name) && Object.class.getResource(name + ".class") == null)
                .toList();
        assertThat(unknown).as("classes in %s", ROOT.relativize(page)).isEmpty();
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".java") && !isBuilt(file);
    }

    private static boolean isBuilt(Path file) {
        for (Path part : ROOT.relativize(file)) {
            if (part.toString().equals("target") || part.toString().equals(".git")) {
                return true;
            }
        }
        return false;
    }

    /** The text without white space: the formatter breaks lines where a page does not. */
    static String dense(String text) {
        return text.replaceAll("\\s+", "");
    }
}
