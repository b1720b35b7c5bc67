package io.highwater.broker.protocol.generator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/// The directory of generated sources. Unchanged files are not rewritten, to avoid recompilation, and files that the
/// generator did not produce in this run are deleted.
final class Output {
    private final Path root;
    private final Set<Path> written = new HashSet<>();

    Output(Path root) {
        this.root = root;
    }

    void write(String packageName, String className, String text) throws IOException {
        var file = root.resolve(packageName.replace('.', '/')).resolve(className + ".java");
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        }
        written.add(file);
    }

    void deleteOthers() throws IOException {
        try (var files = Files.walk(root)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (!written.contains(file)) {
                    Files.delete(file);
                }
            }
        }
    }
}
