package io.highwater.runner.generator;

import io.highwater.runner.PlatformException;
import io.highwater.runner.topology.Versions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/// A folder of working code that is copied with strings replaced in its paths and contents.
///
/// @param words the replacement for each string; of two matches at the same position, the longer one wins
record Template(Path folder, Map<String, String> words) {
    /// @throws PlatformException if there is no such folder
    static Template in(Path installation, String name) {
        if (!Files.isDirectory(installation.resolve(name))) {
            throw new PlatformException("this needs the sources, and %s has no %s".formatted(installation, name));
        }
        var words = new HashMap<String, String>();
        Versions.ALL.forEach((property, version) -> words.put("@" + property + "@", version));
        // Generated tests lose the tag: only the template's own tests belong to the full test tier.
        words.put("import org.junit.jupiter.api.Tag;\n", "");
        words.put("@Tag(\"full\")\n", "");
        return new Template(installation.resolve(name), words);
    }

    Template replacing(Map<String, String> more) {
        var all = new HashMap<>(words);
        all.putAll(more);
        return new Template(folder, all);
    }

    /// Returns a template that also replaces `@dependencies@` with the dependencies of the template's own POM.
    Template withDependencies() throws IOException {
        String dependencies = read("pom.xml").replaceFirst("(?s).*?<dependencies>(.*?)</dependencies>.*", "$1");
        return replacing(Map.of("@dependencies@", dependencies));
    }

    /// Returns the renamed contents of the given files and folders, keyed by their new paths under the target.
    Map<Path, String> copy(Path target, String... parts) throws IOException {
        var files = new LinkedHashMap<Path, String>();
        for (String part : parts) {
            try (var found = Files.find(
                    folder.resolve(part),
                    Integer.MAX_VALUE,
                    (file, kind) -> kind.isRegularFile() && !file.endsWith(".DS_Store"))) {
                for (Path file : found.toList()) {
                    String path = folder.relativize(file).toString().replace(File.separatorChar, '/');
                    files.put(target.resolve(renamed(path).replaceFirst("\\.template$", "")), renamed(read(path)));
                }
            }
        }
        return files;
    }

    /// Like [#copy], but places the contents of the folder `part` directly under the target.
    Map<Path, String> copyContent(Path target, String part) throws IOException {
        return new Template(folder.resolve(part), words).copy(target, "");
    }

    /// Returns the renamed content of one file.
    String text(String file) throws IOException {
        return renamed(read(file));
    }

    /// Returns the snippets that a service adds to existing files, keyed by file path.
    Map<String, List<Insertion>> insertions() throws IOException {
        Map<String, List<Map<String, Object>>> entries = new Yaml().load(read("generator/entries.yml"));
        var insertions = new LinkedHashMap<String, List<Insertion>>();
        entries.forEach((file, texts) -> insertions.put(
                renamed(file),
                texts.stream()
                        .map(entry -> new Insertion(
                                entry.getOrDefault("before", "\\z").toString(),
                                renamed(entry.getOrDefault("text", "").toString()),
                                entry.getOrDefault("optional", false).equals(true)))
                        .toList()));
        return insertions;
    }

    private String read(String file) throws IOException {
        return FileChanges.read(folder.resolve(file)).replace("\r\n", "\n");
    }

    /// Applies all replacements in one pass, because a new name may contain an old one.
    private String renamed(String text) {
        return Pattern.compile(words.keySet().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|")))
                .matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(words.getOrDefault(word.group(), "")));
    }
}
