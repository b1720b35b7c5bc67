package io.highwater.listeners.internal.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.support.KafkaNull;

/// The key and value classes that application code expects in a record. A typed listener's consumer reads bytes, so
/// that a dead letter preserves them.
///
/// @param key `byte[]`, or a class that the key is converted to from a string
/// @param value `byte[]`, `String`, or a supertype of the decoded messages
public record RecordFormat(Class<?> key, Class<?> value) {
    public static final RecordFormat BYTES = new RecordFormat(byte[].class, byte[].class);

    /// Returns a type's format. If both classes are unspecified, it is bytes.
    ///
    /// @param type a generic type whose two arguments are the key and value classes
    public static RecordFormat declaredBy(ResolvableType type) {
        var key = type.getGeneric(0).toClass();
        var value = type.getGeneric(1).toClass();
        if (value == byte[].class || (value == Object.class && (key == Object.class || key == byte[].class))) {
            return new RecordFormat(key == Object.class ? byte[].class : key, byte[].class);
        }
        return new RecordFormat(key == Object.class ? String.class : key, value);
    }

    /// Returns the format that untyped listeners get from this factory. The decoded message replaces the result of
    /// any deserializer that returns neither strings nor bytes.
    public static RecordFormat deserializedBy(ConsumerFactory<?, ?> consumers) {
        var key = Deserializers.KEY.resultIn(consumers);
        return new RecordFormat(key == Object.class ? String.class : key, Deserializers.VALUE.resultIn(consumers));
    }

    public boolean isDecoded() {
        return value != byte[].class && value != String.class;
    }

    /// Converts a record to this format. The result shares its `Headers` object.
    ///
    /// @param message the decoded value, or `KafkaNull` for a tombstone; needed only if [#isDecoded]
    public ConsumerRecord<Object, Object> apply(ConsumerRecord<byte[], byte[]> record, @Nullable Object message) {
        var shown = isDecoded() || value.isInstance(message) ? message : convert(record.value(), value);
        return copy(record, convert(record.key(), key), shown instanceof KafkaNull ? null : shown, record.headers());
    }

    private static @Nullable Object convert(byte @Nullable [] bytes, Class<?> type) {
        return bytes == null || type == byte[].class
                ? bytes
                : DefaultConversionService.getSharedInstance().convert(new String(bytes, UTF_8), type);
    }

    /// Returns a record with the same position, and the given key, value and headers.
    public static <T> ConsumerRecord<T, T> copy(
            ConsumerRecord<?, ?> record, @Nullable T key, @Nullable T value, Headers headers) {
        return new ConsumerRecord<>(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                key,
                value,
                headers,
                record.leaderEpoch());
    }
}
