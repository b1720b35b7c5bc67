package io.highwater.build.summary;

import java.nio.file.Path;
import java.util.List;

/// Result of one test.
///
/// @param className simple name of the test class
/// @param method method name without parameters; empty if the class failed outside of a test
/// @param reason why it failed or was skipped, such as `needs the package kcat`; empty if it passed
/// @param files its class's stack traces and log, as far as they were written, relative to the checkout
record TestCase(String className, String method, Result result, String reason, List<Path> files) {
    enum Result {
        PASSED,
        FAILED,
        SKIPPED
    }

    String name() {
        return method.isEmpty() ? className : className + "." + method;
    }
}
