package io.highwater.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.testkit.bridge.StoredRecord;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One record of a topic. Immutable.
public final class PublishedRecord {
    private static final int MAX_SHOWN_CHARS = 300;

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
                .map(header -> " " + header.getKey() + "=" + shown(header.getValue()))
                .collect(Collectors.joining());
        var type = type().isEmpty() ? "" : " type=" + shown(type());
        return "%s-%s@%s key=%s%s value=%s%s"
                .formatted(topic(), partition(), offset(), shown(key()), type, shown(value()), others);
    }

    private static String shown(String text) {
        var start = text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "..." : text;
        return start.replaceAll("\\p{Cntrl}", " ");
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, UTF_8);
    }
}
