package io.highwater.build.summary;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// Reads the XML reports of Surefire and Failsafe.
final class Reports {
    private static final List<String> FOLDERS = List.of("surefire-reports", "failsafe-reports");
    private static final PathMatcher REPORT = FileSystems.getDefault().getPathMatcher("glob:TEST-*.xml");

    /// Extracts `needs ...` from a skip message, without JUnit's prefix and any details after a colon.
    private static final Pattern NEED = Pattern.compile("needs [^:\\n]+");

    private Reports() {}

    /// @param since start of the build; older reports are from another build and are ignored
    static List<TestCase> read(Path checkout, Instant since) throws IOException {
        var tests = new ArrayList<TestCase>();
        for (Path module : Modules.in(checkout)) {
            for (String reports : FOLDERS) {
                tests.addAll(inFolder(module, reports, since));
            }
        }
        return tests;
    }

    private static List<TestCase> inFolder(Path module, String name, Instant since) throws IOException {
        Path folder = module.resolve("target").resolve(name);
        var tests = new ArrayList<TestCase>();
        if (Files.isDirectory(folder)) {
            // A second execution of a plugin writes to a subfolder.
            try (var reports = Files.find(folder, 2, (file, attributes) -> REPORT.matches(file.getFileName()))) {
                for (Path report : reports.toList()) {
                    if (!Files.getLastModifiedTime(report).toInstant().isBefore(since)) {
                        tests.addAll(inReport(module, report));
                    }
                }
            }
        }
        return tests;
    }

    private static List<TestCase> inReport(Path module, Path report) throws IOException {
        try {
            NodeList tests = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getElementsByTagName("testcase");
            return IntStream.range(0, tests.getLength())
                    .mapToObj(index -> testCase(module, (Element) tests.item(index)))
                    .toList();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read " + report, e);
        }
    }

    private static TestCase testCase(Path module, Element test) {
        String className = test.getAttribute("classname").replaceFirst(".*\\.", "");
        String method = test.getAttribute("name").replaceFirst("(?s)\\W.*", "");
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skipped) {
            return new TestCase(module, className, method, TestCase.Result.SKIPPED, reason(skipped));
        }
        boolean failed = test.getElementsByTagName("failure").getLength() > 0
                || test.getElementsByTagName("error").getLength() > 0;
        return new TestCase(module, className, method, failed ? TestCase.Result.FAILED : TestCase.Result.PASSED, "");
    }

    private static String reason(Element skipped) {
        String said = (skipped.getAttribute("message") + "\n" + skipped.getTextContent()).strip();
        var need = NEED.matcher(said);
        return need.find() ? need.group() : said.lines().findFirst().orElse("for no given reason");
    }
}
