package io.clusterwire.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** Prints the list. The arguments are the folder above all test reports, the excluded tag, and whether the build is short. */
    public static void main(String[] arguments) throws IOException, ParserConfigurationException, SAXException {
        Map<String, Set<String>> classes = new TreeMap<>();
        int tests = 0;
        int skips = 0;
        int failures = 0;
        try (Stream<Path> files = Files.find(
                Path.of(arguments[0]), 5, (file, attributes) -> file.toString().matches(".*-reports.TEST-.*[.]xml"))) {
            for (Path file : files.toList()) {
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
        }
        classes.forEach(
                (reason, names) -> System.out.println("Skipped in " + String.join(", ", names) + ": " + reason));
        if (Boolean.parseBoolean(arguments[2])) {
            System.out.println("Left out: the analysers, the slow tests and most live tests. Add -Dfull to run them.");
        } else if (arguments[1].equals("long")) {
            System.out.println(
                    "Left out: the long tests (repairs, node scenarios, exhaustive inputs). Add -Dlive.excluded=none to run them.");
        }
        System.out.println((tests - skips - failures) + " passed, " + failures + " failed, " + skips + " skipped");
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
