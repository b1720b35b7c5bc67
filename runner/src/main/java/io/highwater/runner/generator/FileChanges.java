package io.highwater.runner.generator;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Pending new files and edits under a folder. They are collected so that all validation precedes the first write.
final class FileChanges {
    private final Path root;
    private final Map<Path, String> contents = new LinkedHashMap<>();
    private final List<Path> edited = new ArrayList<>();
    private final List<String> byHand = new ArrayList<>();

    FileChanges(Path root) {
        this.root = root;
    }

    /// @throws PlatformException if one of the files exists
    void create(Map<Path, String> files) {
        for (Path file : files.keySet()) {
            if (Files.exists(file)) {
                throw new PlatformException("the name is taken by " + file);
            }
        }
        contents.putAll(files);
    }

    void replace(Path file, String content) {
        contents.put(file, content);
    }

    /// Adds insertions by file path, skipping files that do not exist.
    void insert(Map<String, List<Insertion>> insertions) throws IOException {
        for (var entries : insertions.entrySet()) {
            Path file = root.resolve(entries.getKey());
            if (contents.containsKey(file) || Files.exists(file)) {
                for (Insertion insertion : entries.getValue()) {
                    insert(file, insertion);
                }
            }
        }
    }

    private void insert(Path file, Insertion insertion) throws IOException {
        String earlier = contents.get(file);
        Optional<String> changed = insertion.into(earlier == null ? read(file) : earlier);
        if (changed.isPresent()) {
            contents.put(file, changed.get());
            if (earlier == null) {
                edited.add(file);
            }
        } else if (!insertion.optional()) {
            byHand.add(root.relativize(file) + ":\n" + insertion.text());
        }
    }

    /// Returns the existing files that are edited.
    List<Path> edited() {
        return List.copyOf(edited);
    }

    /// Returns the snippets for which no insertion point was found, each with its file name.
    List<String> byHand() {
        return List.copyOf(byHand);
    }

    void write() throws IOException {
        contents.keySet().forEach(FileChanges::requireWritable);
        for (var file : contents.entrySet()) {
            Files.createDirectories(file.getKey().getParent());
            Files.writeString(file.getKey(), file.getValue());
        }
    }

    /// Returns the text of a file that people may have edited.
    static String read(Path file) throws IOException {
        try {
            return Files.readString(file).replace("\uFEFF", "");
        } catch (CharacterCodingException e) {
            throw new PlatformException("cannot read %s: it is not in UTF-8".formatted(file), e);
        }
    }

    static List<String> namesIn(Path folder) throws IOException {
        try (var entries = Files.list(folder)) {
            return entries.map(entry -> String.valueOf(entry.getFileName())).toList();
        }
    }

    private static void requireWritable(Path file) {
        Path existing = file;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!existing.equals(file) && !Files.isDirectory(existing)) {
            throw new PlatformException(existing + " is not a folder");
        }
        if (!Files.isWritable(existing)) {
            throw new PlatformException("this user may not write " + existing);
        }
    }
}
