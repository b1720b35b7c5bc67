package io.highwater.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.testkit.internal.bridge.StoredRecord;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One record of a topic. Immutable.
public final class PublishedRecord {
    private static final int MAX_SHOWN_CHARS = 300;

    /// Matches the replacement character for invalid UTF-8, and control characters other than white space.
    private static final Pattern BINARY = Pattern.compile("[\\x{FFFD}\\p{Cntrl}&&\\S]");

    private final StoredRecord record;
    private final Supplier<PayloadFormat> format;

    PublishedRecord(StoredRecord record, Supplier<PayloadFormat> format) {
        this.format = format;
        this.record = record;
    }

    public String topic() {
        return record.topic();
    }

    public int partition() {
        return record.partition();
    }

    public long offset() {
        return record.offset();
    }

    public Instant timestamp() {
        return record.timestamp();
    }

    /// Returns the key decoded as UTF-8, or an empty string if there is none.
    public String key() {
        return text(record.key());
    }

    /// Returns the value decoded as UTF-8, or an empty string for a tombstone.
    public String value() {
        return text(record.value());
    }

    /// Returns the raw key; empty if there is none.
    public Optional<byte[]> keyBytes() {
        return Optional.ofNullable(record.key()).map(bytes -> bytes.clone());
    }

    /// Returns the raw value; empty for a tombstone.
    public Optional<byte[]> valueBytes() {
        return Optional.ofNullable(record.value()).map(bytes -> bytes.clone());
    }

    /// Returns the last value of each header, decoded as UTF-8.
    public Map<String, String> headers() {
        return record.headers();
    }

    /// Returns the last raw value of a header; empty if there is none.
    public Optional<byte[]> headerBytes(String name) {
        return Optional.ofNullable(record.headerBytes().get(name)).map(bytes -> bytes.clone());
    }

    /// Returns whether the value is null. An empty value is not a tombstone.
    public boolean isTombstone() {
        return record.value() == null;
    }

    /// Returns the CloudEvents type from the header `ce_type`, or an empty string if there is none.
    public String type() {
        return headers().getOrDefault("ce_type", "");
    }

    /// Deserializes the value with the broker's [PayloadFormat].
    ///
    /// @throws AssertionError if the value does not fit the class
    public <T> T payload(Class<T> type) {
        var reader = format.get();
        try {
            return reader.read(valueBytes().orElseGet(() -> new byte[0]), type);
        } catch (RuntimeException failed) {
            throw new AssertionError(
                    "The value of %s is not a %s: %s".formatted(this, type.getSimpleName(), failed.getMessage()),
                    failed);
        }
    }

    /// Returns a one-line description, without the standard CloudEvents and tracing headers.
    @Override
    public String toString() {
        var others = headers().entrySet().stream()
                .filter(header -> !header.getKey().matches("ce_.*|content-type|trace(parent|state)"))
                .map(header ->
                        " " + header.getKey() + "=" + shown(record.headerBytes().get(header.getKey())))
                .collect(Collectors.joining());
        var type = type().isEmpty() ? "" : " type=" + shown(type());
        return "%s-%s@%s key=%s%s value=%s%s"
                .formatted(
                        topic(),
                        partition(),
                        offset(),
                        shown(record.key()),
                        type,
                        isTombstone() ? "(tombstone)" : shown(record.value()),
                        others);
    }

    /// Formats bytes as a string, or in hexadecimal if they are binary.
    private static String shown(byte @Nullable [] bytes) {
        var text = text(bytes);
        return shown(
                bytes != null && BINARY.matcher(text).find()
                        ? "0x" + HexFormat.of().formatHex(bytes)
                        : text);
    }

    private static String shown(String text) {
        var start = text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "..." : text;
        return start.replaceAll("\\p{Cntrl}", " ");
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, UTF_8);
    }
}
