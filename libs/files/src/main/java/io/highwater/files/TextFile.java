package io.highwater.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a hand-edited text file in UTF-8 or UTF-16.
public final class TextFile {
    /// Matches at the start of every line, because concatenated files can contain several byte order marks.
    private static final Pattern BYTE_ORDER_MARKS = Pattern.compile("(?m)^\uFEFF+");

    private TextFile() {}

    /// Returns the file's content without byte order marks.
    ///
    /// @throws IOException if the file cannot be read; the message names the file, the reason and the remedy
    public static String read(Path file) throws IOException {
        return read(file, text -> false);
    }

    /// @param isIgnored selects the lines that the caller ignores, which may have any encoding
    static String read(Path file, Predicate<String> isIgnored) throws IOException {
        byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IOException("cannot read %s: %s".formatted(file, FileFault.reason(file, e)), e);
        }
        Charset wide = wideCharset(content);
        String text = wide == null ? utf8(file, content, isIgnored) : new String(content, wide);
        return BYTE_ORDER_MARKS.matcher(text).replaceAll("");
    }

    /// Detects UTF-16 by its byte order mark or a zero byte in the first character; otherwise returns null.
    private static @Nullable Charset wideCharset(byte[] content) {
        if (content.length < 2) {
            return null;
        }
        int first = content[0] & 0xFF;
        int second = content[1] & 0xFF;
        if ((first == 0xFF && second == 0xFE) || (first != 0 && second == 0)) {
            return UTF_16LE;
        }
        return (first == 0xFE && second == 0xFF) || (first == 0 && second != 0) ? UTF_16BE : null;
    }

    private static String utf8(Path file, byte[] content, Predicate<String> isIgnored) throws IOException {
        var text = new StringBuilder(content.length);
        int number = 1;
        for (int start = 0; start < content.length; number++) {
            int end = endOfLine(content, start);
            try {
                text.append(UTF_8.newDecoder().decode(ByteBuffer.wrap(content, start, end - start)));
            } catch (CharacterCodingException e) {
                String line = new String(content, start, end - start, ISO_8859_1);
                if (!isIgnored.test(line)) {
                    throw new IOException(
                            "cannot read %s: line %s is not in UTF-8; save the file in that encoding"
                                    .formatted(file, number),
                            e);
                }
                text.append(line);
            }
            start = end;
        }
        return text.toString();
    }

    /// Returns the index at which the next line starts.
    private static int endOfLine(byte[] content, int start) {
        int end = start;
        while (end < content.length && content[end] != '\n') {
            end++;
        }
        return Math.min(end + 1, content.length);
    }
}
