package io.highwater.build.summary;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What the build of one module did.
///
/// @param folder relative to the checkout
/// @param time from its first goal to its last, during which other modules were built too
/// @param unfinishedLogs the logs of test classes that have no report, because their JVM crashed or was ended
/// @param failure Maven's message, if the module failed
record ModuleResult(
        Path folder,
        Duration time,
        List<TestCase> tests,
        FullTier left,
        List<Path> unfinishedLogs,
        Optional<String> failure) {
    /// With `-Dmaven.test.failure.ignore`, Maven reports no failure although tests have failed.
    boolean hasFailed() {
        return failure.isPresent() || tests.stream().anyMatch(test -> test.result() == TestCase.Result.FAILED);
    }

    String line() {
        long ran = tests.stream()
                .filter(test -> test.result() != TestCase.Result.SKIPPED)
                .count();
        return "%-36s %-6s %4s s %s"
                .formatted(
                        folder,
                        hasFailed() ? "FAILED" : "ok",
                        time.toSeconds(),
                        ran == 0 ? "" : "%5s %s".formatted(ran, ran == 1 ? "test" : "tests"))
                .stripTrailing();
    }
}
