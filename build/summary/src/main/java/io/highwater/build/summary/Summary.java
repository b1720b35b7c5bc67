package io.highwater.build.summary;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.highwater.build.summary.TestCase.Result;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeMap;

/// The last lines of a build: what ran, what did not, and what failed.
final class Summary {
    /// A server that does not start fails hundreds of tests alike.
    private static final int SHOWN_TESTS_PER_MODULE = 5;

    private static final int SHOWN_CHARACTERS = 400;

    private Summary() {}

    /// @param modules how many the build would have built without a failure
    static List<String> counts(List<ModuleResult> results, int modules) {
        var tests = results.stream().flatMap(module -> module.tests().stream()).toList();
        var skipped = having(Result.SKIPPED, tests);
        var lines = new ArrayList<String>();
        lines.add("Tests: %s passed, %s failed, %s skipped"
                .formatted(
                        having(Result.PASSED, tests).size(),
                        having(Result.FAILED, tests).size(),
                        skipped.size()));
        skipped.stream()
                .collect(groupingBy(TestCase::reason, TreeMap::new, toList()))
                .forEach((reason, alike) ->
                        lines.add("%5s skipped, %s: %s".formatted(alike.size(), reason, classes(alike))));
        var left = results.stream().map(ModuleResult::left).reduce(FullTier.NONE, FullTier::plus);
        if (!left.equals(FullTier.NONE)) {
            lines.add("Left to the full tier (-Pfull): %s test classes, and %s test methods of others"
                    .formatted(left.classes(), left.methods()));
        }
        if (results.size() < modules) {
            lines.add("Not built: %s of %s modules".formatted(modules - results.size(), modules));
        }
        return lines;
    }

    /// @param pom the root project's properties
    static List<String> checksLeftOut(Properties pom) {
        return Boolean.parseBoolean(pom.getProperty("checks.skip"))
                ? List.of("Left to the full tier too: the formatter, Error Prone and NullAway")
                : List.of();
    }

    /// Names each module that failed, with its failed tests and their files, and any other cause that Maven gives.
    static List<String> failures(List<ModuleResult> results) {
        var lines = new ArrayList<String>();
        for (ModuleResult module :
                results.stream().filter(ModuleResult::hasFailed).toList()) {
            var failed = having(Result.FAILED, module.tests());
            lines.add("");
            lines.add("FAILED: " + module.folder());
            module.failure()
                    .filter(message -> failed.isEmpty() || !message.contains("There are test failures"))
                    .ifPresent(message -> lines.addAll(List.of("  " + shortened(message), "    see [ERROR] above")));
            lines.addAll(unfinished(module.unfinishedLogs()));
            failed.stream().limit(SHOWN_TESTS_PER_MODULE).forEach(test -> lines.addAll(failure(test)));
            if (failed.size() > SHOWN_TESTS_PER_MODULE) {
                lines.add("  and %s more, in %s"
                        .formatted(
                                failed.size() - SHOWN_TESTS_PER_MODULE,
                                classes(failed.subList(SHOWN_TESTS_PER_MODULE, failed.size()))));
            }
        }
        return lines;
    }

    static List<String> unfinished(List<Path> logs) {
        return logs.stream().map(log -> "  did not finish: " + log).toList();
    }

    private static List<String> failure(TestCase test) {
        var lines = new ArrayList<>(List.of("  %s: %s".formatted(test.name(), shortened(test.reason()))));
        test.files().forEach(file -> lines.add("    " + file));
        return lines;
    }

    private static String shortened(String message) {
        String line = message.strip().replaceAll("\\s+", " ");
        return line.length() <= SHOWN_CHARACTERS ? line : line.substring(0, SHOWN_CHARACTERS) + " ...";
    }

    private static List<TestCase> having(Result result, List<TestCase> tests) {
        return tests.stream().filter(test -> test.result() == result).toList();
    }

    private static String classes(List<TestCase> tests) {
        return tests.stream().map(TestCase::className).distinct().sorted().collect(joining(", "));
    }
}
