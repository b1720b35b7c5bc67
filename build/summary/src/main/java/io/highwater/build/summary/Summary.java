package io.highwater.build.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/// Counts the tests of a build, with one line for each reason to skip some, and names what is left to the full tier.
public final class Summary {
    private static final String FORMAT_NOT_CHECKED =
            "This build left out the formatter. It runs with Maven on JDK 25: ./highwater mvn spotless:check\n";

    private static final String LINT_NOT_CHECKED =
            "This build left out Error Prone's default checks: mvn -Pfull -DskipTests clean package\n";

    private Summary() {}

    /// @param arguments the checkout, when the build began (ISO 8601), whether it left out the formatter, and
    ///     Error Prone's options
    public static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]).toRealPath();
        List<TestCase> tests = Reports.read(checkout, Instant.parse(arguments[1]));
        String summary = of(tests)
                + FullTier.left(checkout, tests)
                + (arguments[3].contains("-XepDisableAllChecks") ? LINT_NOT_CHECKED : "")
                + (Boolean.parseBoolean(arguments[2]) ? FORMAT_NOT_CHECKED : "");
        // Printed when Maven ends, below its list of modules, which fills a screen. By then this thread's
        // group is gone.
        ThreadGroup maven = Thread.currentThread().getThreadGroup().getParent();
        Runtime.getRuntime().addShutdownHook(new Thread(maven, () -> System.out.print(summary)));
    }

    static String of(List<TestCase> tests) {
        var skipped = having(TestCase.Result.SKIPPED, tests);
        var summary = new StringBuilder("Tests: %s passed, %s failed, %s skipped%n"
                .formatted(
                        having(TestCase.Result.PASSED, tests).size(),
                        having(TestCase.Result.FAILED, tests).size(),
                        skipped.size()));
        skipped.stream()
                .collect(groupingBy(TestCase::reason, TreeMap::new, toList()))
                .forEach((reason, alike) ->
                        summary.append("%5s skipped, %s: %s%n".formatted(alike.size(), reason, classes(alike))));
        return summary.toString();
    }

    private static List<TestCase> having(TestCase.Result result, List<TestCase> tests) {
        return tests.stream().filter(test -> test.result() == result).toList();
    }

    private static String classes(List<TestCase> tests) {
        return tests.stream().map(TestCase::className).distinct().sorted().collect(joining(", "));
    }
}
