package io.highwater.broker.compatibility.tool;

/// The unmodified exit code and output of a tool.
public record Outcome(int exitCode, String out, String err) {}
