package io.highwater.broker.protocol.generator;

/// A builder for Java source text that tracks the indentation.
final class Source {
    private static final String INDENT = "    ";

    private final StringBuilder text = new StringBuilder();
    private int depth;

    /// Adds an indented line. A leading `}` closes a block, and a trailing `{` opens one.
    Source line(String line) {
        if (line.startsWith("}")) {
            depth--;
        }
        if (!line.isEmpty()) {
            text.append(INDENT.repeat(depth)).append(line);
        }
        text.append('\n');
        if (line.endsWith("{")) {
            depth++;
        }
        return this;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a dependency for one method
    Source line(String format, Object... arguments) {
        return line(format.formatted(arguments));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
