package io.highwater.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.testkit.bridge.StoredRecord;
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

    /// What is left of bytes that are no UTF-8, and control characters other than white space.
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

    /// The key as UTF-8; empty if there is none.
    public String key() {
        return text(record.key());
    }

    /// The value as UTF-8; empty for a tombstone.
    public String value() {
        return text(record.value());
    }

    /// The key for a deserializer of your own.
    public Optional<byte[]> keyBytes() {
        return Optional.ofNullable(record.key()).map(bytes -> bytes.clone());
    }

    /// The value for a deserializer of your own; empty for a tombstone.
    public Optional<byte[]> valueBytes() {
        return Optional.ofNullable(record.value()).map(bytes -> bytes.clone());
    }

    /// The headers as UTF-8; the last value of each name.
    public Map<String, String> headers() {
        return record.headers();
    }

    /// The last value of a header that may be no text; empty if there is none.
    public Optional<byte[]> headerBytes(String name) {
        return Optional.ofNullable(record.headerBytes().get(name)).map(bytes -> bytes.clone());
    }

    /// Whether it has no value, not even an empty one.
    public boolean isTombstone() {
        return record.value() == null;
    }

    /// The CloudEvents type, header `ce_type`; empty if there is none.
    public String type() {
        return headers().getOrDefault("ce_type", "");
    }

    /// The value, read in the broker's [PayloadFormat].
    ///
    /// @throws AssertionError if it does not fit the class
    public <T> T payload(Class<T> type) {
        var reader = format.get();
        try {
            return reader.read(valueBytes().orElseGet(() -> new byte[0]), type);
        } catch (RuntimeException failed) {
            throw new AssertionError(
                    "The value of %s is no %s: %s".formatted(this, type.getSimpleName(), failed.getMessage()), failed);
        }
    }

    /// One line, without the headers that every CloudEvent has.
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

    /// In hexadecimal unless it is text.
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
