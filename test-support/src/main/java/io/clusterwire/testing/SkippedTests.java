package io.clusterwire.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The last step of {@code mvn verify}: counts the tests of all modules, and lists the skipped ones by reason. */
public final class SkippedTests {
    private SkippedTests() {}

    /**
     * Prints the list, and throws if a test has leaked a buffer. The arguments are the folder above all test reports,
     * the excluded tag, whether the build is short, its start time, and whether all other modules have ended.
     */
    public static void main(String[] arguments) throws IOException, ParserConfigurationException, SAXException {
        Path root = Path.of(arguments[0]);
        Instant start = Instant.parse(arguments[3]);
        for (Path file : reports(root, start, ".*-output[.]txt")) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("LEAK: ")) {
                throw new IllegalStateException("A test has leaked a buffer. Search for LEAK in " + file);
            }
        }
        Map<String, Set<String>> classes = new TreeMap<>();
        int tests = 0;
        int skips = 0;
        int failures = 0;
        for (Path file : reports(root, start, "TEST-.*[.]xml")) {
            Document report = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile());
            NodeList skipped = report.getElementsByTagName("skipped");
            tests += report.getElementsByTagName("testcase").getLength();
            skips += skipped.getLength();
            failures += report.getElementsByTagName("failure").getLength()
                    + report.getElementsByTagName("error").getLength();
            for (int i = 0; i < skipped.getLength(); i++) {
                classes.computeIfAbsent(reason((Element) skipped.item(i)), reason -> new TreeSet<>())
                        .add(file.toString().replaceAll(".*[.](.+)[.]xml", "$1"));
            }
        }
        classes.forEach(
                (reason, names) -> System.out.println("Skipped in " + String.join(", ", names) + ": " + reason));
        if (Boolean.parseBoolean(arguments[2])) {
            System.out.println("Left out: the analysers, the slow tests and most live tests. Add -Dfull to run them.");
        } else if (arguments[1].equals("long")) {
            System.out.println(
                    "Left out: the long tests (repairs, node scenarios, exhaustive inputs). Add -Dlive.excluded=none to run them.");
        }
        if (Boolean.parseBoolean(arguments[4])) {
            System.out.println((tests - skips - failures) + " passed, " + failures + " failed, " + skips + " skipped");
        }
    }

    /** The reports of this build. Those of earlier builds are older than its start. */
    private static List<Path> reports(Path root, Instant start, String name) throws IOException {
        try (Stream<Path> files = Files.find(
                root,
                5,
                (file, about) -> file.toString().matches(".*-reports." + name)
                        && !about.lastModifiedTime().toInstant().isBefore(start))) {
            return files.toList();
        }
    }

    /** A disabled test has its reason in an attribute, an aborted one in its stack trace. */
    private static String reason(Element skipped) {
        String text = skipped.hasAttribute("message") ? skipped.getAttribute("message") : skipped.getTextContent();
        return text.strip()
                .lines()
                .findFirst()
                .orElse("no reason given")
                .replaceAll("^(\\S+Exception: )?(Assumption failed: )?(.* ==> )?", "");
    }
}
