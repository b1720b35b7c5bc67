package io.highwater.broker.log.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.protocol.record.Crc32C;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.Optional;

/// A checksum for the text files that have none in Apache Kafka's formats. It is encoded as whitespace before the last
/// line break, which Apache Kafka ignores: a space, then a space or a tab for each bit of the text's CRC-32C. It is
/// therefore replaced together with the text, and a file that Apache Kafka has written simply has no checksum.
public final class TextChecksum {
    private static final int BYTES = 1 + Integer.SIZE + 1;

    /// The maximum number of unexpected bytes with which a checksum is still recognized as one.
    private static final int MAX_BLEMISHES = 4;

    private TextChecksum() {}

    /// Returns the file content: the text followed by its checksum.
    ///
    /// @param text the text, without its last line break
    public static byte[] of(String text) {
        var sealed = new StringBuilder(text).append(' ');
        byte[] bytes = text.getBytes(UTF_8);
        long checksum = Crc32C.compute(Unpooled.wrappedBuffer(bytes), 0, bytes.length);
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            sealed.append(((checksum >>> bit) & 1) == 0 ? ' ' : '\t');
        }
        return sealed.append('\n').toString().getBytes(UTF_8);
    }

    public static boolean isOn(byte[] content) {
        return content.length >= BYTES && blemishes(content) <= MAX_BLEMISHES;
    }

    /// Reads a file's text without its checksum. A single flipped bit is corrected and reported.
    ///
    /// @return the text, or empty if it does not match the checksum, which the caller must report
    public static Optional<String> read(Disk disk, Path file) {
        byte[] content = disk.readAll(file);
        if (!isOn(content)) {
            return Optional.of(new String(content, UTF_8));
        }
        var bytes = Unpooled.copiedBuffer(content);
        int length = content.length - BYTES;
        if (blemishes(content) > 0) {
            disk.reportDamage(file, "its checksum is unreadable; its text is taken as it is");
        } else if (checksum(content) != (int) Crc32C.compute(bytes, 0, length)) {
            if (!FlippedBit.repair(bytes, 0, length, checksum(content))) {
                return Optional.empty();
            }
            disk.reportDamage(file, "one bit had flipped; it was repaired");
        }
        return Optional.of(bytes.toString(0, length, UTF_8) + "\n");
    }

    private static int blemishes(byte[] content) {
        int begin = content.length - BYTES;
        int count = (content[begin] == ' ' ? 0 : 1) + (content[content.length - 1] == '\n' ? 0 : 1);
        for (int at = begin + 1; at < content.length - 1; at++) {
            count += content[at] == ' ' || content[at] == '\t' ? 0 : 1;
        }
        return count;
    }

    private static int checksum(byte[] content) {
        int checksum = 0;
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            checksum |= content[content.length - BYTES + 1 + bit] == '\t' ? 1 << bit : 0;
        }
        return checksum;
    }
}
