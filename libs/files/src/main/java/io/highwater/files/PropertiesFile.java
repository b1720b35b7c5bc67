package io.highwater.files;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/// Reads a hand-edited `key=value` file in the format of [Properties].
public final class PropertiesFile {
    private static final Pattern COMMENT = Pattern.compile("\\s*[#!].*", Pattern.DOTALL);
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*\\\\u(?![0-9A-Fa-f]{4})");

    /// Leading and trailing whitespace and invisible format characters, as in text copied from a web page.
    private static final Pattern INVISIBLE = Pattern.compile("^[\\p{Z}\\p{Cf}]+|[\\p{Z}\\p{Cf}]+$");

    private PropertiesFile() {}

    /// Returns the file's properties, sorted by key.
    ///
    /// @throws IOException if the file cannot be read; the message names the file, the reason and the remedy
    public static Map<String, String> read(Path file) throws IOException {
        String text = TextFile.read(file, line -> COMMENT.matcher(line).matches());
        var properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "cannot read %s: line %s has \\u without four hexadecimal digits; write a backslash as \\\\"
                            .formatted(file, lineOfBrokenEscape(text)),
                    e);
        }
        var values = new LinkedHashMap<String, String>();
        properties.stringPropertyNames().stream()
                .sorted()
                .forEach(key -> values.put(INVISIBLE.matcher(key).replaceAll(""), properties.getProperty(key)));
        return values;
    }

    private static long lineOfBrokenEscape(String text) {
        return text.lines()
                        .takeWhile(line -> COMMENT.matcher(line).matches()
                                || !BROKEN_ESCAPE.matcher(line).find())
                        .count()
                + 1;
    }
}
