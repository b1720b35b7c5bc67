package io.highwater.broker.compatibility.matrix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/// A sequence of cases that share topics and groups, parsed from this format:
///
/// ```
/// # a comment
/// the name of the case, which describes what is tested
///   $ tool --option value "a value with spaces"     changes state: runs once
///   ? tool --option value                           read-only: may be retried until changes have taken effect
///   < a line of standard input
///   > a line of the answer, see [Answer]            a fixed expectation, used instead of Apache Kafka's answer
///   ~ why the answer above is not Apache Kafka's    a known difference
/// ```
record Table(String name, List<Case> cases) {
    private static final String SUFFIX = ".cases";
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    Table {
        cases = List.copyOf(cases);
    }

    /// Reads the tables in the directory, sorted by name. Ignores subdirectories.
    static List<Table> readAll(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            List<Path> sorted = files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
            if (sorted.isEmpty()) {
                throw new IllegalArgumentException("no table in " + directory);
            }
            return sorted.stream().map(Table::read).toList();
        }
    }

    private static Table read(Path file) {
        var cases = new LinkedHashMap<String, Case>();
        String name = "";
        for (String line : lines(file)) {
            String content = line.strip();
            if (content.isEmpty() || content.startsWith("#")) {
                continue;
            }
            if (!Character.isWhitespace(line.charAt(0))) {
                name = content;
                if (cases.containsKey(name)) {
                    throw new IllegalArgumentException("two cases in %s are called '%s'".formatted(file, name));
                }
            } else {
                Case known = cases.get(name);
                cases.put(name, known == null ? command(name, content) : continued(known, content));
            }
        }
        return new Table(file.getFileName().toString().replace(SUFFIX, ""), List.copyOf(cases.values()));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Case command(String name, String line) {
        return switch (line.charAt(0)) {
            case '$' -> new Case(name, false, words(line.substring(1)));
            case '?' -> new Case(name, true, words(line.substring(1)));
            default -> throw new IllegalArgumentException("'%s' begins with neither $ nor ?: %s".formatted(name, line));
        };
    }

    private static Case continued(Case known, String line) {
        String text = line.substring(Math.min(2, line.length()));
        if (line.startsWith("<")) {
            return known.reading(text);
        }
        if (line.startsWith("~")) {
            return known.differing(text);
        }
        if (Answer.isPart(line)) {
            return known.answering(line);
        }
        throw new IllegalArgumentException("'%s' goes on with an unknown sign: %s".formatted(known.name(), line));
    }

    private static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> word.group(1) != null ? word.group(1) : word.group(2))
                .toList();
    }
}
