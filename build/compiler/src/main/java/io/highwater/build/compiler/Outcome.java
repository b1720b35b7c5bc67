package io.highwater.build.compiler;

import java.io.Serializable;

/// Result of a compilation.
///
/// @param output the complete output of javac
record Outcome(boolean succeeded, String output) implements Serializable {}
