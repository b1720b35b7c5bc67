package io.highwater.relay.offset;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores one source's offset in a small file that is replaced atomically: written to a sibling, synced, then renamed.
/// Each line is `base64(key) base64(value)`, and the engine's keys and values are JSON.
///
/// Thread-safety: one writer at a time.
public record OffsetFile(Path path) {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetFile.class);

    public static OffsetFile of(Source source, RelaySettings settings) {
        return new OffsetFile(settings.dataDirectory().resolve(source.name() + ".position"));
    }

    /// Returns the entries, or empty if the file is missing or unreadable. The engine then rereads the retained
    /// rows, which duplicates messages but loses none.
    Optional<Map<ByteBuffer, ByteBuffer>> read() {
        var entries = new HashMap<ByteBuffer, ByteBuffer>();
        try {
            for (var line : Files.readAllLines(path, UTF_8)) {
                var separator = line.indexOf(' ');
                entries.put(decode(line.substring(0, separator)), decode(line.substring(separator + 1)));
            }
            return Optional.of(entries);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException unreadable) {
            LOG.atWarn()
                    .addKeyValue("file", path)
                    .addKeyValue("error", unreadable)
                    .log(
                            "the position file {} is unreadable; the retained rows are read again from the start: {}",
                            path,
                            unreadable.toString());
            return Optional.empty();
        }
    }

    private static ByteBuffer decode(String base64) {
        return ByteBuffer.wrap(Base64.getDecoder().decode(base64));
    }

    /// Replaces the entries, and returns once they are on disk.
    void write(Map<ByteBuffer, ByteBuffer> entries) {
        var text = new StringBuilder();
        entries.forEach((key, value) ->
                text.append(encode(key)).append(' ').append(encode(value)).append('\n'));
        var beside = path.resolveSibling(path.getFileName() + ".next");
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            try (var channel = FileChannel.open(
                    beside,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING)) {
                var bytes = UTF_8.encode(text.toString());
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            }
            Files.move(beside, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write the position to " + path, failed);
        }
    }

    private static String encode(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return "";
        }
        var copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        return Base64.getEncoder().encodeToString(copy);
    }
}
