package io.highwater.build.summary;

import java.nio.file.Path;

/// Result of one test.
///
/// @param module the module's folder
/// @param className simple name of the test class
/// @param method method name without parameters
/// @param reason why the test was skipped, such as `needs the package kcat`; empty for a test that ran
record TestCase(Path module, String className, String method, Result result, String reason) {
    enum Result {
        PASSED,
        FAILED,
        SKIPPED
    }
}
