package io.highwater.outbox.consume.internal.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.EnvelopeReader;
import io.highwater.outbox.PayloadReader;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.consume.internal.batch.Routes;
import io.highwater.outbox.consume.internal.endpoint.RecordFormat;
import io.highwater.outbox.consume.internal.retry.RecordKey;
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
import tools.jackson.databind.json.JsonMapper;

/// Shows the records of a listener to a filter or an interceptor, in the format that it expects.
///
/// Thread-safety: any thread.
final class RecordView {
    private static final Logger LOG = LoggerFactory.getLogger(RecordView.class);

    private final Object listener;
    private final RecordFormat format;
    private final Routes routes;
    private final PayloadReader payloads;
    private final JsonMapper json;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /// @param listener for the log
    RecordView(Object listener, RecordFormat format, Routes routes, PayloadReader payloads, JsonMapper json) {
        this.listener = listener;
        this.format = format;
        this.routes = routes;
        this.payloads = payloads;
        this.json = json;
    }

    /// Empty if the format needs a message that the record does not have. The listener then decides alone.
    Optional<ConsumerRecord<Object, Object>> show(ConsumerRecord<byte[], byte[]> record) {
        if (!format.isDecoded()) {
            return Optional.of(format.apply(record, null));
        }
        try {
            var envelope = EnvelopeReader.read(record);
            return routes.find(envelope.topic(), envelope.type())
                    .map(route -> route.decode(envelope, payloads))
                    .filter(format.value()::isInstance)
                    .map(message -> format.apply(record, message));
        } catch (UndecodableMessageException e) {
            return Optional.empty();
        }
    }

    /// The record with the changes of an interceptor.
    ///
    /// @param shown    what the interceptor has got
    /// @param returned what it has made of that
    ConsumerRecord<byte[], byte[]> restore(
            ConsumerRecord<byte[], byte[]> record, ConsumerRecord<?, ?> shown, ConsumerRecord<?, ?> returned) {
        if (returned.equals(shown)) {
            return record;
        }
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

    /// A bean that was written for the application's other listeners must not make dead letters of these messages.
    void warnOfOtherClasses(Object bean, ClassCastException failure) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "{} is skipped for records of the listener {} that it cannot cast: {}",
                    bean.getClass().getName(),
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
