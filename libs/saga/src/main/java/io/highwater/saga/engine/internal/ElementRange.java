package io.highwater.saga.engine.internal;

import java.util.Optional;
import java.util.regex.Pattern;

/// The name of adjacent elements with the same status in a saga's state, such as `book-hotel[0..41]`. Ranges keep the
/// state small, however long the list is.
///
/// @param last the last index, inclusive
public record ElementRange(String step, int first, int last) {
    private static final Pattern FORMAT = Pattern.compile("(?s)(.+)\\[(\\d{1,4})\\.\\.(\\d{1,4})]");

    /// Parses a range's name. An ordinary step may have such a name too, which the caller may need to rule out.
    public static Optional<ElementRange> parse(String name) {
        if (!name.endsWith("]")) { // Most names are those of ordinary steps, and need no matcher.
            return Optional.empty();
        }
        var parts = FORMAT.matcher(name);
        return parts.matches()
                ? Optional.of(new ElementRange(
                        parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return step + "[" + first + ".." + last + "]";
    }
}
