package io.highwater.build.summary;

/// How one test ended.
///
/// @param className without its package
/// @param reason    why it was skipped, such as `needs the package kcat`; empty for a test that ran
record TestCase(String className, Result result, String reason) {
    enum Result {
        PASSED,
        FAILED,
        SKIPPED
    }
}
