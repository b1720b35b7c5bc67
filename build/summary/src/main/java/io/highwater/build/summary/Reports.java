package io.highwater.build.summary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// Reads the XML reports of Surefire and Failsafe.
final class Reports {
    private static final PathMatcher REPORT = FileSystems.getDefault().getPathMatcher("glob:TEST-*.xml");

    /// Extracts `needs ...` from a skip message, without JUnit's prefix and any details after a colon.
    private static final Pattern NEED = Pattern.compile("needs [^:\\n]+");

    private Reports() {}

    /// @param target a module's build directory
    /// @param since start of the build; older reports are from another build and are ignored
    static List<TestCase> read(Path checkout, Path target, Instant since) {
        return Stream.of("surefire-reports", "failsafe-reports")
                .map(target::resolve)
                .filter(Files::isDirectory)
                .flatMap(folder -> reportsIn(folder, since).stream())
                .flatMap(report -> testsIn(report, checkout))
                .toList();
    }

    private static List<Path> reportsIn(Path folder, Instant since) {
        // A second execution of a plugin writes to a subfolder.
        try (var reports = Files.find(
                folder,
                2,
                (file, attributes) -> REPORT.matches(file.getFileName())
                        && !attributes.lastModifiedTime().toInstant().isBefore(since))) {
            return reports.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<TestCase> testsIn(Path report, Path checkout) {
        String suite = report.getFileName().toString().replaceAll("^TEST-|\\.xml$", "");
        var files = Stream.of(suite + ".txt", suite + "-output.txt")
                .map(report::resolveSibling)
                .filter(Files::exists)
                .map(checkout::relativize)
                .toList();
        try {
            NodeList tests = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getElementsByTagName("testcase");
            return IntStream.range(0, tests.getLength())
                    .mapToObj(index -> testCase((Element) tests.item(index), files));
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("cannot read " + report, e);
        }
    }

    private static TestCase testCase(Element test, List<Path> files) {
        String className = test.getAttribute("classname").replaceAll(".*\\.|\\$.*", "");
        String method = test.getAttribute("name").replaceFirst("(?s)\\W.*", "");
        for (String tag : List.of("failure", "error")) {
            if (test.getElementsByTagName(tag).item(0) instanceof Element failure) {
                return new TestCase(className, method, TestCase.Result.FAILED, whyFailed(failure), files);
            }
        }
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skipped) {
            return new TestCase(className, method, TestCase.Result.SKIPPED, whySkipped(skipped), files);
        }
        return new TestCase(className, method, TestCase.Result.PASSED, "", files);
    }

    private static String whyFailed(Element failure) {
        String message = failure.getAttribute("message");
        return message.isBlank() ? failure.getAttribute("type") : message;
    }

    private static String whySkipped(Element skipped) {
        String said = (skipped.getAttribute("message") + "\n" + skipped.getTextContent()).strip();
        var need = NEED.matcher(said);
        return need.find() ? need.group() : said.lines().findFirst().orElse("for no given reason");
    }
}
