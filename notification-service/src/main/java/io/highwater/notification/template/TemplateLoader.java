package io.highwater.notification.template;

import io.highwater.kafka.internal.PropertiesFile;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/// Loads the bundled message templates, and then the overrides from the configured directory.
final class TemplateLoader {
    private static final String SUFFIX = ".properties";

    private TemplateLoader() {}

    /// Returns the templates of each language.
    static Map<String, Properties> read(TemplateSettings settings) {
        var languages = new TreeMap<String, Properties>();
        try {
            for (Resource file : new PathMatchingResourcePatternResolver().getResources("classpath:texts/*" + SUFFIX)) {
                try (Reader reader = new StringReader(file.getContentAsString(StandardCharsets.UTF_8))) {
                    texts(languages, String.valueOf(file.getFilename())).load(reader);
                }
            }
            var own = settings.directory();
            if (own != null) {
                readOwn(own, languages);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the texts of notifications", e);
        }
        return languages;
    }

    private static void readOwn(Path directory, Map<String, Properties> languages) throws IOException {
        try (var files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path file : files) {
                texts(languages, String.valueOf(file.getFileName())).putAll(PropertiesFile.read(file));
            }
        }
    }

    /// Returns the templates of the language that the file is named after, adding the language if it is new.
    private static Properties texts(Map<String, Properties> languages, String file) {
        return languages.computeIfAbsent(file.substring(0, file.length() - SUFFIX.length()), _ -> new Properties());
    }
}
