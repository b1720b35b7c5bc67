package io.highwater.broker.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.TextChecksum;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// The file `meta.properties` in Kafka's version 1, which identifies a log directory, its cluster and its node.
public record MetaProperties(String clusterId, int nodeId, Uuid directoryId) {
    static final String FILE_NAME = "meta.properties";

    byte[] encode() {
        // The checksum gets its own line, because its whitespace would otherwise become part of a value.
        return TextChecksum.of("""
            version=1
            cluster.id=%s
            node.id=%s
            directory.id=%s
            """.formatted(clusterId, nodeId, directoryId));
    }

    /// Reads the file. A checksum mismatch is reported but accepted, because an operator may have edited the file.
    static MetaProperties read(Disk disk, Path file) {
        byte[] content = disk.readAll(file);
        var found = decode(content, file);
        if (TextChecksum.isOn(content) && !Arrays.equals(content, found.encode())) {
            disk.reportDamage(
                    file,
                    "the file does not match its checksum but is used anyway; after a manual edit, delete its last line");
        }
        return found;
    }

    /// Parses the file's content.
    ///
    /// @throws UnusableDirectoryException if the version is not 1 or an entry is missing
    static MetaProperties decode(byte[] content, Path file) {
        var properties = properties(new String(content, UTF_8));
        try {
            String version = required(properties, "version");
            if (!version.equals("1")) {
                throw new UnusableDirectoryException(file, "version is %s, expected 1".formatted(version));
            }
            return new MetaProperties(
                    required(properties, "cluster.id"),
                    nodeId(required(properties, "node.id")),
                    properties.containsKey("directory.id")
                            ? Uuid.parse(required(properties, "directory.id"))
                            : Uuid.ZERO);
        } catch (IllegalArgumentException e) {
            throw new UnusableDirectoryException(
                    file,
                    e.getMessage()
                            + "; write it anew, with the ids that kafka-metadata-quorum describe --status shows, or"
                            + " delete it: then the folder counts as a new disk");
        }
    }

    private static int nodeId(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("node.id = %s is no number".formatted(text), e);
        }
    }

    private static String required(Map<String, String> properties, String key) {
        var value = properties.get(key);
        if (value == null) {
            throw new IllegalArgumentException(key + " is missing");
        }
        return value;
    }

    private static Map<String, String> properties(String text) {
        var properties = new HashMap<String, String>();
        text.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#") && line.contains("="))
                .forEach(line -> properties.put(
                        line.substring(0, line.indexOf('=')).strip(),
                        line.substring(line.indexOf('=') + 1).strip()));
        return properties;
    }
}
