package io.highwater.kafka.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/// Reads a properties file in UTF-8. Comments may have another encoding, as in files that Apache Kafka has read.
public final class PropertiesFile {
    private PropertiesFile() {}

    /// Returns the file's properties, sorted by key.
    ///
    /// @throws IOException if the file cannot be read; the message names the file and the cause
    public static Map<String, String> read(Path file) throws IOException {
        var properties = new Properties();
        try (var content = new FileInputStream(file.toFile())) {
            properties.load(new StringReader(new String(content.readAllBytes(), UTF_8).replace("\uFEFF", "")));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("cannot read %s: %s".formatted(file, e.getMessage()), e);
        }
        if (properties.toString().chars().anyMatch(character -> character == '\uFFFD' || character == 0)) {
            throw new IOException("cannot read %s: a key or value is not in UTF-8".formatted(file));
        }
        var values = new TreeMap<String, String>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
        return values;
    }
}
