package io.highwater.build.compiler;

import java.io.Serializable;

/// How a compilation ended.
///
/// @param output all that javac printed
record Outcome(boolean succeeded, String output) implements Serializable {}
