package io.highwater.listeners.internal.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.decode.RecordDecoder;
import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.listeners.internal.queue.RecordKey;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.json.EnumNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.Assert;
import tools.jackson.databind.json.JsonMapper;

/// Converts a listener's records to the format that a filter or an interceptor expects, and back.
///
/// Thread-safety: any thread.
final class RecordView {
    private static final Logger LOG = LoggerFactory.getLogger(RecordView.class);

    private final Object listener;
    private final RecordFormat format;
    private final RecordDecoder decoder;
    private final JsonMapper json;
    private final AtomicBoolean hasLogged = new AtomicBoolean();

    /// @param listener identifies the listener in log messages
    RecordView(Object listener, RecordFormat format, RecordDecoder decoder, JsonMapper json) {
        this.listener = listener;
        this.format = format;
        this.decoder = decoder;
        this.json = EnumNames.addTo(json);
    }

    /// Returns the converted records by position. Omits a record if the format needs a message that it lacks.
    Map<String, ConsumerRecord<Object, Object>> show(List<ConsumerRecord<byte[], byte[]>> records) {
        var shown = new LinkedHashMap<String, ConsumerRecord<Object, Object>>();
        records.forEach(record -> show(record).ifPresent(it -> shown.put(RecordFailure.position(record), it)));
        return shown;
    }

    private Optional<ConsumerRecord<Object, Object>> show(ConsumerRecord<byte[], byte[]> record) {
        if (!format.isDecoded()) {
            return Optional.of(inFormat(record, format.value(), null));
        }
        try {
            return decoder.decode(record)
                    .filter(delivery -> format.value().isInstance(delivery.payload()))
                    .map(delivery -> inFormat(delivery.unwrapped(), format.value(), delivery.payload()));
        } catch (UndecodableMessageException e) {
            return Optional.empty();
        }
    }

    /// Whether the record is meant for a handler, but cannot be decoded.
    boolean isMalformed(ConsumerRecord<byte[], byte[]> record) {
        if (!decoder.isForAHandler(record)) {
            return false;
        }
        try {
            decoder.decode(record);
            return false;
        } catch (UndecodableMessageException _) {
            return true;
        }
    }

    /// Converts a record that [#show] has omitted, and leaves its value as bytes.
    ConsumerRecord<Object, Object> showUndecoded(ConsumerRecord<byte[], byte[]> record) {
        return inFormat(record, byte[].class, null);
    }

    /// Converts a record. An unconvertible key stays bytes, so that it fails only a hook that reads the key.
    private ConsumerRecord<Object, Object> inFormat(
            ConsumerRecord<byte[], byte[]> record, Class<?> value, @Nullable Object message) {
        try {
            return new RecordFormat(format.key(), value).apply(record, message);
        } catch (ConversionException e) {
            return new RecordFormat(byte[].class, value).apply(record, message);
        }
    }

    /// Returns the records with the interceptor's changes, and without those that it has skipped.
    ///
    /// @param shown the records that were passed to the interceptor
    /// @param returned the records that the interceptor has returned
    /// @throws IllegalStateException if it has changed a position, which would look like a skipped record
    List<ConsumerRecord<byte[], byte[]>> restore(
            List<ConsumerRecord<byte[], byte[]>> records,
            Map<String, ConsumerRecord<Object, Object>> shown,
            ConsumerRecords<?, ?> returned) {
        var changed = new HashMap<String, ConsumerRecord<?, ?>>();
        returned.forEach(record -> changed.put(RecordFailure.position(record), record));
        Assert.state(
                shown.keySet().containsAll(changed.keySet()),
                "An interceptor must keep the topic, partition and offset of a record");
        var kept = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        for (var record : records) {
            var before = shown.get(RecordFailure.position(record));
            var after = changed.get(RecordFailure.position(record));
            if (before == null) {
                kept.add(record);
            } else if (after != null) {
                kept.add(restore(record, before, after));
            }
        }
        return kept;
    }

    private ConsumerRecord<byte[], byte[]> restore(
            ConsumerRecord<byte[], byte[]> fetched, ConsumerRecord<?, ?> shown, ConsumerRecord<?, ?> returned) {
        if (returned.equals(shown)) {
            return fetched;
        }
        // The interceptor's headers belong to the unwrapped record.
        var record = format.isDecoded()
                ? decoder.decode(fetched).map(Delivery::unwrapped).orElse(fetched)
                : fetched;
        var key = returned.key() instanceof byte[] ? returned.key() : Objects.toString(returned.key(), null);
        return RecordFormat.copy(
                record,
                Objects.equals(returned.key(), shown.key()) ? record.key() : bytesOf(key),
                Objects.equals(returned.value(), shown.value()) ? record.value() : bytesOf(returned.value()),
                returned.headers());
    }

    private byte @Nullable [] bytesOf(@Nullable Object content) {
        return switch (content) {
            case null -> null;
            case byte[] bytes -> bytes;
            case String text -> text.getBytes(UTF_8);
            default -> json.writeValueAsBytes(content);
        };
    }

    /// Logs a skipped hook once. A bean written for other listeners must not cause dead letters here.
    void logOtherClasses(String hook, ClassCastException failure) {
        if (!hasLogged.getAndSet(true)) {
            LOG.info(
                    "{} is skipped for records of the listener {} that it cannot cast: {}",
                    hook,
                    listener,
                    failure.getMessage());
        }
    }

    static <T> ConsumerRecords<T, T> batchOf(List<ConsumerRecord<T, T>> records) {
        return new ConsumerRecords<>(
                records.stream()
                        .collect(
                                Collectors.groupingBy(RecordKey::partitionOf, LinkedHashMap::new, Collectors.toList())),
                Map.of());
    }
}
