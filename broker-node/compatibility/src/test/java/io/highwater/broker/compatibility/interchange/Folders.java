package io.highwater.broker.compatibility.interchange;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/// File operations on partition folders. They skip the topic id, which belongs to the cluster.
final class Folders {
    private Folders() {}

    static void empty(Path folder) throws IOException {
        for (Path file : files(folder)) {
            Files.delete(file);
        }
    }

    static void copy(Path source, Path target) throws IOException {
        for (Path file : files(source)) {
            Files.copy(file, target.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    static List<Path> segments(Path folder) throws IOException {
        return files(folder).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.endsWith("partition.metadata"))
                    .sorted()
                    .toList();
        }
    }
}
