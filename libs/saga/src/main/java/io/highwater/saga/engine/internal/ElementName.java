package io.highwater.saga.engine.internal;

import java.util.Optional;
import java.util.regex.Pattern;

/// Names one element of a step in commands, timelines and operations: `book-hotel[3]`.
///
/// @param index in the step's list, from 0
public record ElementName(String step, int index) {
    private static final Pattern FORMAT = Pattern.compile("(?s)(.+)\\[(0|[1-9]\\d{0,3})]");

    /// An ordinary step may have such a name too, so the caller must rule that out.
    public static Optional<ElementName> parse(String name) {
        if (!name.endsWith("]")) { // Most names are those of ordinary steps, and need no matcher.
            return Optional.empty();
        }
        var parts = FORMAT.matcher(name);
        return parts.matches()
                ? Optional.of(new ElementName(parts.group(1), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return step + "[" + index + "]";
    }
}
