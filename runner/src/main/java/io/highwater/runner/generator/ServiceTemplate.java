package io.highwater.runner.generator;

import io.highwater.files.TextFile;
import io.highwater.runner.PlatformException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/// Reads the folder `service-template` with another name and port in place of the courier's. Its README has the rules.
record ServiceTemplate(Path checkout, ServiceName name, int port) {
    static final String FOLDER = "service-template";
    static final int PORT = 8050;

    /// The new files of a module, by their paths.
    Map<Path, String> module() throws IOException {
        Path module = checkout.resolve(name.text());
        var files = copy("src", module.resolve("src"));
        files.put(module.resolve("pom.xml"), read("pom.xml").replace(FOLDER, name.text()));
        files.putAll(copy("generator/checkout", checkout));
        return files;
    }

    /// The files of a project of its own. It has the dependencies of a module, in the versions of the checkout.
    Map<Path, String> project(Path folder) throws IOException {
        var files = copy("src", folder.resolve("src"));
        files.putAll(copy("generator/standalone", folder));
        String poms = read("pom.xml") + TextFile.read(checkout.resolve("pom.xml"));
        files.computeIfPresent(
                folder.resolve("pom.xml"),
                (_, pom) -> Pattern.compile("@([\\w.-]+)@")
                        .matcher(pom)
                        .replaceAll(found -> Matcher.quoteReplacement(firstElement(found.group(1), poms))));
        return files;
    }

    /// What a module adds to existing files, by their paths.
    Map<Path, List<Insertion>> insertions() throws IOException {
        Map<String, List<Map<String, String>>> entries = new Yaml().load(read("generator/entries.yml"));
        var insertions = new LinkedHashMap<Path, List<Insertion>>();
        entries.forEach((file, texts) -> insertions.put(
                checkout.resolve(file),
                texts.stream()
                        .map(entry -> new Insertion(
                                entry.getOrDefault("before", "\\z"), renamed(entry.getOrDefault("text", ""))))
                        .toList()));
        return insertions;
    }

    private Map<Path, String> copy(String part, Path target) throws IOException {
        Path source = checkout.resolve(FOLDER).resolve(part);
        var files = new LinkedHashMap<Path, String>();
        try (var found = Files.find(
                source, Integer.MAX_VALUE, (file, kind) -> kind.isRegularFile() && !file.endsWith(".DS_Store"))) {
            for (Path file : found.toList()) {
                String path = source.relativize(file).toString().replace(File.separatorChar, '/');
                files.put(
                        target.resolve(renamed(path).replaceFirst("\\.template$", "")),
                        renamed(read(part + "/" + path)));
            }
        }
        return files;
    }

    private String read(String file) throws IOException {
        return TextFile.read(checkout.resolve(FOLDER).resolve(file)).replace("\r\n", "\n");
    }

    /// In one pass, because the new name may contain the old one.
    private String renamed(String text) {
        var words = new LinkedHashMap<String, String>();
        words.put("example.courier", "example." + name.javaPackage());
        words.put("example/courier", "example/" + name.javaPackage());
        words.put("database=courier", "database=" + name.database());
        words.put("@database@", name.database());
        words.put("courier_", name.database() + "_");
        words.put("courier", name.text());
        words.put("Courier", name.javaClass());
        words.put("COURIER", name.variable());
        words.put(String.valueOf(PORT), String.valueOf(port));
        // Only the template's own test is left to the full tier.
        words.put("import org.junit.jupiter.api.Tag;\n", "");
        words.put("@Tag(\"full\")\n", "");
        return Pattern.compile(words.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|")))
                .matcher(text)
                .replaceAll(word -> words.getOrDefault(word.group(), ""));
    }

    private static String firstElement(String tag, String xml) {
        var element = Pattern.compile("(?s)<%1$s>(.*?)</%1$s>".formatted(Pattern.quote(tag)))
                .matcher(xml);
        if (!element.find()) {
            throw new PlatformException("pom.xml has no <%s>, which a new project takes from it".formatted(tag));
        }
        return element.group(1);
    }
}
