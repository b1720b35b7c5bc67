package io.highwater.runner.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads what is new at the end of a growing file.
///
/// Thread-safety: none.
public final class FileTailer {
    private static final int MOST_BYTES_A_READ = 1 << 20;

    private final Path file;
    private final LineParser parser;
    private long position;

    public FileTailer(Path file, LineParser parser) {
        this.file = file;
        this.parser = parser;
    }

    /// Skips what the file has so far.
    public static FileTailer fromNow(Path file, LineParser parser) {
        var tail = new FileTailer(file, parser);
        tail.position = file.toFile().length();
        return tail;
    }

    /// How many bytes of the file have been returned.
    public long position() {
        return position;
    }

    /// Whole lines only, unless one is longer than a mebibyte. None if the file cannot be read.
    public List<Line> newLines() {
        byte[] bytes = newBytes();
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        if (end == 0 && bytes.length == MOST_BYTES_A_READ) {
            end = bytes.length;
        }
        position += end;
        // Not lines(): a carriage return must not begin a line.
        return Stream.of(new String(bytes, 0, end, UTF_8).split("\n"))
                .filter(line -> !line.isEmpty())
                .map(parser::parse)
                .toList();
    }

    private byte[] newBytes() {
        if (file.toFile().length() == position) { // also when there is none yet
            return new byte[0];
        }
        try (var reader = new RandomAccessFile(file.toFile(), "r")) {
            long size = reader.length();
            if (size < position) {
                // The file was emptied.
                position = 0;
            }
            var bytes = new byte[(int) Math.min(size - position, MOST_BYTES_A_READ)];
            reader.seek(position);
            reader.readFully(bytes);
            return bytes;
        } catch (IOException _) {
            return new byte[0];
        }
    }
}
