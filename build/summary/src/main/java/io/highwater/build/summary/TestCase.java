package io.highwater.build.summary;

import java.nio.file.Path;

/// How one test ended.
///
/// @param module    its folder
/// @param className without its package
/// @param method    without its parameters
/// @param reason    why it was skipped, such as `needs the package kcat`; empty for a test that ran
record TestCase(Path module, String className, String method, Result result, String reason) {
    enum Result {
        PASSED,
        FAILED,
        SKIPPED
    }
}
