package io.highwater.saga.engine.internal;

import java.util.Optional;
import java.util.regex.Pattern;

/// The name of one element of a step in commands, timelines and operations, such as `book-hotel[3]`.
///
/// @param index the zero-based index in the step's list
public record ElementName(String step, int index) {
    private static final Pattern FORMAT = Pattern.compile("(?s)(.+)\\[(0|[1-9]\\d{0,3})]");

    /// Parses an element's name. An ordinary step may have such a name too, which the caller must rule out.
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
