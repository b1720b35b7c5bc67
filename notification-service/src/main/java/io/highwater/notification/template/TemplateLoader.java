package io.highwater.notification.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.StringUtils;

/// Loads the bundled message templates, and then the overrides from the configured directory.
final class TemplateLoader {
    private static final String PATTERN = "*.properties";

    private TemplateLoader() {}

    /// Returns the templates of each language.
    static Map<String, Properties> read(TemplateSettings settings) {
        var languages = new TreeMap<String, Properties>();
        for (Resource file : files(settings)) {
            var language = StringUtils.stripFilenameExtension(String.valueOf(file.getFilename()));
            load(file, languages.computeIfAbsent(language, _ -> new Properties()));
        }
        return languages;
    }

    private static List<Resource> files(TemplateSettings settings) {
        try {
            var files = new ArrayList<>(
                    List.of(new PathMatchingResourcePatternResolver().getResources("classpath:texts/" + PATTERN)));
            var directory = settings.directory();
            if (directory != null) {
                try (var own = Files.newDirectoryStream(directory, PATTERN)) {
                    own.forEach(file -> files.add(new FileSystemResource(file)));
                }
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the texts of notifications", e);
        }
    }

    private static void load(Resource file, Properties texts) {
        try {
            // The decoder refuses other encodings. Some editors begin a file in UTF-8 with a byte order mark.
            var text = UTF_8.newDecoder().decode(ByteBuffer.wrap(file.getContentAsByteArray()));
            texts.load(new StringReader(text.toString().replace("\uFEFF", "")));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException("cannot read %s as properties in UTF-8: %s".formatted(file, e), e);
        }
    }
}
