package io.highwater.runner.generator;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A snippet to insert into an existing file. The file is not parsed, which preserves its comments and layout.
///
/// @param before a regular expression; the snippet goes before its first match, or before its group if it has one
/// @param optional whether a file without a match can do without the snippet
record Insertion(String before, String text, boolean optional) {
    /// Returns the content with the snippet and its original line endings, or empty if the pattern does not match.
    Optional<String> into(String content) {
        String lines = content.lines().collect(Collectors.joining("\n", "", "\n"));
        var place = Pattern.compile(before, Pattern.MULTILINE).matcher(lines);
        if (!place.find()) {
            return Optional.empty();
        }
        String changed = new StringBuilder(lines)
                .insert(place.start(place.groupCount()), text)
                .toString();
        return Optional.of(content.contains("\r\n") ? changed.replace("\n", "\r\n") : changed);
    }
}
