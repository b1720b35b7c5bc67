package io.highwater.build.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/// Prints a build's test counts, one line per skip reason, and the tests that are left to the full tier.
public final class Summary {
    private static final String FORMAT_NOT_CHECKED = "This build left out the formatter: mvn spotless:check\n";

    private static final String LINT_NOT_CHECKED =
            "This build left out Error Prone's default checks: mvn -Pfull -DskipTests clean package\n";

    private Summary() {}

    /// @param arguments the checkout, the build's start time (ISO 8601), whether it skipped the formatter, and
    ///     Error Prone's options
    public static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]).toRealPath();
        List<TestCase> tests = Reports.read(checkout, Instant.parse(arguments[1]));
        String summary = of(tests)
                + FullTier.left(checkout, tests)
                + (arguments[3].contains("-XepDisableAllChecks") ? LINT_NOT_CHECKED : "")
                + (Boolean.parseBoolean(arguments[2]) ? FORMAT_NOT_CHECKED : "");
        // Print when Maven exits, below its long list of modules. This thread's group no longer exists by then.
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
