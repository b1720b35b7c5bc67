package io.highwater.broker.log.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Apache Kafka's checkpoint file format: a line with the version 0, a line with the count, and a line for each entry.
/// A file with entries also has a [TextChecksum].
public final class CheckpointFile {
    private CheckpointFile() {}

    /// @param entries one line per entry, with its fields separated by spaces
    public static byte[] encode(List<String> entries) {
        return entries.isEmpty()
                ? "0\n0\n".getBytes(UTF_8)
                : TextChecksum.of("0\n" + entries.size() + "\n" + String.join("\n", entries));
    }

    /// Reads a file's entries. Returns an empty list if the file is missing or corrupt, and reports corruption.
    ///
    /// @param entry creates an entry from its fields; may throw `NumberFormatException`
    /// @param consequence the effect of corruption, as text for the operator
    public static <T> List<T> read(Disk disk, Path file, Function<String[], T> entry, String consequence) {
        if (!disk.exists(file)) {
            return List.of();
        }
        Optional<List<T>> entries = TextChecksum.read(disk, file).flatMap(text -> decode(text, entry));
        if (entries.isEmpty()) {
            disk.reportDamage(file, "the checkpoint is corrupt and is passed over; " + consequence);
        }
        return entries.orElse(List.of());
    }

    private static <T> Optional<List<T>> decode(String text, Function<String[], T> entry) {
        var lines = text.lines().toList();
        try {
            if (lines.isEmpty()) {
                // Apache Kafka creates its checkpoints as empty files.
                return Optional.of(List.of());
            }
            if (!lines.getFirst().equals("0") || Integer.parseInt(lines.get(1)) != lines.size() - 2) {
                return Optional.empty();
            }
            return Optional.of(lines.stream()
                    .skip(2)
                    .map(line -> entry.apply(line.split(" ", -1)))
                    .toList());
        } catch (NumberFormatException | IndexOutOfBoundsException _) {
            return Optional.empty();
        }
    }
}
