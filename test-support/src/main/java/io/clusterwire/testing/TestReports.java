package io.clusterwire.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Reads the test reports of Maven, for the last step of {@code mvn verify} and for CI. It needs only the JDK, because
 * CI runs this source file directly.
 */
public final class TestReports {
    private static final Pattern NETTY_JAR =
            Pattern.compile("netty-(?:buffer|common|handler|transport)-(4[^/]*?)[.]jar");

    private enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    /** The detail is the stack trace of a failed test, or the reason for a skipped one. */
    private record Test(String className, String name, Outcome outcome, String detail) {}

    private record Suite(String name, double seconds, Set<String> nettyVersions) {}

    private final List<Test> tests = new ArrayList<>();
    private final List<Suite> suites = new ArrayList<>();

    private TestReports() {}

    /**
     * The arguments are a command and the folder above all reports. The commands print:
     *
     * <ul>
     *   <li>{@code summary}: the skipped tests by reason, and the closing count. Its further arguments are the excluded
     *       tag, whether the build is short, its start time, and whether all other modules have ended.
     *   <li>{@code count}: the numbers of all, failed and skipped tests.
     *   <li>{@code outcomes}: {@code ran CLASS TEST}, or {@code skipped CLASS TEST} if the test lacked a program.
     *   <li>{@code failures}: the failed tests, with their messages and our stack frames.
     *   <li>{@code slowest}: the 15 slowest classes.
     *   <li>{@code netty}: each class, with the versions of Netty on its class path.
     * </ul>
     */
    public static void main(String[] arguments) throws IOException {
        String command = arguments[0];
        Instant start = command.equals("summary") ? Instant.parse(arguments[4]) : Instant.MIN;
        TestReports reports = new TestReports();
        for (Path file : files(Path.of(arguments[1]), start)) {
            reports.add(parse(file));
        }
        switch (command) {
            case "summary" ->
                reports.printSummary(
                        arguments[2], Boolean.parseBoolean(arguments[3]), Boolean.parseBoolean(arguments[5]));
            case "count" -> reports.printCount();
            case "outcomes" -> reports.printOutcomes();
            case "failures" -> reports.printFailures();
            case "slowest" -> reports.printSlowest();
            case "netty" -> reports.printNettyVersions();
            default -> throw new IllegalArgumentException("unknown command: " + command);
        }
    }

    private void printSummary(String excludedTag, boolean shortBuild, boolean complete) {
        Map<String, Set<String>> classes = new TreeMap<>();
        for (Test test : tests(Outcome.SKIPPED)) {
            classes.computeIfAbsent(test.detail(), reason -> new TreeSet<>())
                    .add(test.className().replaceAll(".*[.]", ""));
        }
        classes.forEach(
                (reason, names) -> System.out.println("Skipped in " + String.join(", ", names) + ": " + reason));
        if (shortBuild) {
            System.out.println("Left out: the analysers, the slow tests and most live tests. Add -Dfull to run them.");
        } else if (excludedTag.equals("long")) {
            System.out.println("Left out: the long tests (repairs, node scenarios, exhaustive inputs)."
                    + " Add -Dlive.excluded=none to run them.");
        }
        if (complete) {
            System.out.println(count(Outcome.PASSED) + " passed, " + count(Outcome.FAILED) + " failed, "
                    + count(Outcome.SKIPPED) + " skipped");
        }
    }

    private void printCount() {
        System.out.println(tests.size() + " " + count(Outcome.FAILED) + " " + count(Outcome.SKIPPED));
    }

    private void printOutcomes() {
        for (Test test : tests) {
            String id = test.className() + " " + test.name().replaceAll("(?s)[(\\[].*", "");
            if (test.outcome() != Outcome.SKIPPED) {
                System.out.println("ran " + id);
            } else if (test.detail().contains("missing program")) {
                System.out.println("skipped " + id);
            }
        }
    }

    private void printFailures() {
        for (Test test : tests(Outcome.FAILED)) {
            System.out.println(test.className() + "." + test.name());
            test.detail()
                    .lines()
                    .filter(line -> !line.matches("\t+at .*") || line.contains("clusterwire"))
                    .limit(60)
                    .forEach(line -> System.out.printf("%.400s%n", line));
        }
    }

    private void printSlowest() {
        suites.stream()
                .sorted(Comparator.comparingDouble(Suite::seconds).reversed())
                .limit(15)
                .forEach(suite -> System.out.println("  " + Math.round(suite.seconds()) + " s " + suite.name()));
    }

    private void printNettyVersions() {
        suites.forEach(suite -> System.out.println(suite.name() + " " + String.join(" ", suite.nettyVersions())));
    }

    private List<Test> tests(Outcome outcome) {
        return tests.stream().filter(test -> test.outcome() == outcome).toList();
    }

    private int count(Outcome outcome) {
        return tests(outcome).size();
    }

    /** The reports of this build. Those of earlier builds are older than its start. */
    private static List<Path> files(Path root, Instant start) throws IOException {
        try (Stream<Path> files = Files.find(
                root,
                5,
                (file, about) -> file.toString().matches(".*-reports.TEST-.*[.]xml")
                        && !about.lastModifiedTime().toInstant().isBefore(start))) {
            return files.sorted().toList();
        }
    }

    private static Element parse(Path file) throws IOException {
        try {
            return DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read the test report " + file, e);
        }
    }

    private void add(Element suite) {
        Set<String> versions = new TreeSet<>();
        elements(suite, "property")
                .flatMap(property ->
                        NETTY_JAR.matcher(property.getAttribute("value")).results())
                .forEach(jar -> versions.add(jar.group(1)));
        suites.add(new Suite(suite.getAttribute("name"), Double.parseDouble(suite.getAttribute("time")), versions));
        elements(suite, "testcase").map(TestReports::test).forEach(tests::add);
    }

    private static Test test(Element test) {
        String className = test.getAttribute("classname").replaceAll("[$].*", "");
        String name = test.getAttribute("name");
        Stream<Test> failed = Stream.concat(elements(test, "failure"), elements(test, "error"))
                .map(failure -> new Test(className, name, Outcome.FAILED, failure.getTextContent()));
        Stream<Test> skipped =
                elements(test, "skipped").map(skip -> new Test(className, name, Outcome.SKIPPED, reason(skip)));
        return Stream.concat(failed, skipped).findFirst().orElse(new Test(className, name, Outcome.PASSED, ""));
    }

    private static Stream<Element> elements(Element parent, String name) {
        NodeList nodes = parent.getElementsByTagName(name);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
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
