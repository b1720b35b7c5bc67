package io.highwater.runner.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads the lines appended to a growing file.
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

    /// Returns a tailer that starts at the current end of the file.
    public static FileTailer fromNow(Path file, LineParser parser) {
        var tail = new FileTailer(file, parser);
        tail.position = file.toFile().length();
        return tail;
    }

    /// Returns the byte position of the next read.
    public long position() {
        return position;
    }

    /// Returns the new complete lines, or none if the file is unreadable. A line longer than 1 MiB is split.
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
        // String.lines() would also split at carriage returns.
        return Stream.of(new String(bytes, 0, end, UTF_8).split("\n"))
                .filter(line -> !line.isEmpty())
                .map(parser::parse)
                .toList();
    }

    private byte[] newBytes() {
        if (file.toFile().length() == position) { // also true for a file that does not exist yet
            return new byte[0];
        }
        try (var reader = new RandomAccessFile(file.toFile(), "r")) {
            long size = reader.length();
            if (size < position) {
                // The file was truncated.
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
