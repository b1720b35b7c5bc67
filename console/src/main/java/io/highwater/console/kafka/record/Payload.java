package io.highwater.console.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// A key, value or header formatted for display: JSON indented, UTF-8 unchanged, anything else in hexadecimal.
///
/// @param format `JSON`, `text`, `binary` or `null`
/// @param shownBytes the number of bytes that `text` represents
public record Payload(String text, String format, int bytes, int shownBytes) {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\r\\n]]");

    /// Indenting deeply nested JSON makes it many times longer.
    private static final int MAX_GROWTH = 4;

    static Payload of(byte @Nullable [] content, int maxBytes) {
        if (content == null) {
            return new Payload("", "null", 0, 0);
        }
        var in = ByteBuffer.wrap(content, 0, Math.min(content.length, maxBytes));
        var out = CharBuffer.allocate(in.remaining());
        // A multi-byte character that is split by the limit is not a decoding error.
        boolean isUtf8 =
                !UTF_8.newDecoder().decode(in, out, content.length <= maxBytes).isError();
        String text = out.flip().toString();
        if (isUtf8 && !CONTROL.matcher(text).find()) {
            return new Payload(text, "text", content.length, in.position());
        }
        int shown = Math.min(content.length, maxBytes / 4);
        return new Payload(HexFormat.ofDelimiter(" ").formatHex(content, 0, shown), "binary", content.length, shown);
    }

    public boolean isCut() {
        return shownBytes < bytes;
    }

    public boolean isOpaque() {
        return format.equals("binary") || format.equals("null");
    }

    /// Indents JSON token by token, which preserves number formats and duplicate fields.
    Payload indented() {
        if (isCut() || !(text.startsWith("{") || text.startsWith("["))) {
            return this;
        }
        var out = new StringWriter();
        try (var parser = JsonMapper.shared().createParser(text);
                var generator =
                        JsonMapper.shared().writerWithDefaultPrettyPrinter().createGenerator(out)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken().isNumeric()) {
                    generator.writeNumber(parser.getString());
                } else {
                    generator.copyCurrentEvent(parser);
                }
            }
        } catch (JacksonException _) {
            return this;
        }
        return out.getBuffer().length() > MAX_GROWTH * text.length()
                ? this
                : new Payload(out.toString(), "JSON", bytes, bytes);
    }
}
