package io.highwater.broker.compatibility.matrix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Apache Kafka's answers as files: one for each table, with the names of the cases and an [Answer] below each.
final class Recording implements Reference {
    private static final String INDENT = "  ";

    private final Path folder;
    private final Map<String, Map<String, List<String>>> tables = new HashMap<>();

    /// @param folder of one version of Apache Kafka
    Recording(Path folder) {
        this.folder = folder;
    }

    @Override
    public List<String> answer(String table, Case asked) throws IOException {
        if (!asked.asksReference()) {
            return List.of();
        }
        if (!tables.containsKey(table)) {
            tables.put(table, read(file(table)));
        }
        List<String> answer = tables.get(table).get(asked.name());
        if (answer == null) {
            throw new AssertionError("%s has no answer to '%s': record it with -Dkafka.record=true"
                    .formatted(file(table), asked.name()));
        }
        return answer;
    }

    private Path file(String table) {
        return folder.resolve(table + ".answers");
    }

    private static Map<String, List<String>> read(Path file) throws IOException {
        var answers = new HashMap<String, List<String>>();
        if (Files.exists(file)) {
            var lines = new ArrayList<String>();
            for (String line : Files.readAllLines(file)) {
                if (line.startsWith(INDENT)) {
                    lines.add(line.substring(INDENT.length()));
                } else {
                    lines = new ArrayList<>();
                    answers.put(line, lines);
                }
            }
        }
        return answers;
    }

    /// Replaces the file of a table.
    void write(String table, LinkedHashMap<String, List<String>> answers) throws IOException {
        var lines = new ArrayList<String>();
        answers.forEach((name, answer) -> {
            lines.add(name);
            answer.forEach(line -> lines.add(INDENT + line));
        });
        Files.createDirectories(folder);
        Files.write(file(table), lines);
    }

    @Override
    public void close() {}
}
