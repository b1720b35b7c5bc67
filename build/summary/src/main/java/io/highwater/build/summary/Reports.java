package io.highwater.build.summary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/// Reads what Surefire and Failsafe have written for a module. Its methods throw [UncheckedIOException].
///
/// @param target the module's build directory
/// @param since start of the build; older files are from another build and are ignored
record Reports(Path checkout, Path target, Instant since) {
    private static final String LOG_SUFFIX = "-output.txt";

    /// Extracts `needs ...` from a skip message, without JUnit's prefix and any details after a colon.
    private static final Pattern NEED = Pattern.compile("needs [^:\\n]+");

    List<TestCase> tests() {
        return files("TEST-.*\\.xml").stream().flatMap(this::testsIn).toList();
    }

    /// Returns the logs of the test classes that have begun but have no report, relative to the checkout.
    List<Path> unfinishedLogs() {
        var reports = files("TEST-.*\\.xml");
        // Output from before the first class, such as the JVM's, is in a log named null.
        return files("(?!null-).*" + Pattern.quote(LOG_SUFFIX)).stream()
                .filter(log -> !reports.contains(log.resolveSibling(
                        "TEST-" + log.getFileName().toString().replace(LOG_SUFFIX, ".xml"))))
                .map(checkout::relativize)
                .toList();
    }

    private List<Path> files(String name) {
        return Stream.of("surefire-reports", "failsafe-reports")
                .map(target::resolve)
                .filter(Files::isDirectory)
                .flatMap(folder -> filesIn(folder, name).stream())
                .toList();
    }

    private List<Path> filesIn(Path folder, String name) {
        // A second execution of a plugin writes to a subfolder.
        try (var files = Files.find(
                folder,
                2,
                (file, attributes) -> file.getFileName().toString().matches(name)
                        && !attributes.lastModifiedTime().toInstant().isBefore(since))) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stream<TestCase> testsIn(Path report) {
        String suite = report.getFileName().toString().replaceAll("^TEST-|\\.xml$", "");
        var files = Stream.of(suite + ".txt", suite + LOG_SUFFIX)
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
            throw new UncheckedIOException(new IOException("cannot read %s: %s".formatted(report, e), e));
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
