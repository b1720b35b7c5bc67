package io.highwater.listeners.internal.decode;

import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.retry.RetryPolicy;
import io.highwater.listeners.internal.retry.ServerUnavailableException;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.internal.registry.RegistryOutages;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.springframework.core.log.LogAccessor;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;
import org.springframework.kafka.support.serializer.SerializationUtils;

/// Calls the application's deserializer under the handler timeout, and classifies its failures.
///
/// Thread-safety: any thread.
///
/// @param name the deserializer's name, for health details and error messages
record ValueDeserializer(
        Deserializer<?> delegate, String name, String group, RetryPolicy policy, HandlerTimeout timeout) {
    /// @param record a record whose value is not null
    /// @throws ServerUnavailableException if the schema registry is unavailable
    /// @throws UndecodableMessageException if the record is invalid
    Object deserialize(ConsumerRecord<byte[], byte[]> record) {
        Optional<Object> payload;
        try {
            payload = timeout.call(group, name, () -> call(record));
        } catch (Exception | OutOfMemoryError e) { // Avro allocates any length that it reads from corrupt bytes.
            if (policy.isOutage(e) || (policy.isRetryable(e) && RegistryOutages.explain(e))) {
                throw new ServerUnavailableException(name + " failed", e);
            }
            var reasons = Causes.causes(e).map(Throwable::toString).collect(Collectors.joining(", caused by "));
            throw new UndecodableMessageException("%s failed: %s".formatted(name, reasons), e);
        }
        // A null result must not be mistaken for a tombstone.
        return payload.orElseThrow(() -> new UndecodableMessageException(name + " has returned null"));
    }

    /// Deserializes a copy, as a deserializer may remove headers, and retries and dead letters need the original.
    private Optional<Object> call(ConsumerRecord<byte[], byte[]> record) {
        var headers = new RecordHeaders(record.headers().toArray());
        var value = ByteBuffer.wrap(record.value().clone());
        synchronized (delegate) { // Deserializers need not be thread-safe: Kafka has one per consumer.
            return Optional.<Object>ofNullable(delegate.deserialize(record.topic(), headers, value))
                    .or(() -> rethrowHiddenFailure(headers));
        }
    }

    /// Rethrows the exception that Spring's `ErrorHandlingDeserializer` stores in a header when it returns null.
    private Optional<Object> rethrowHiddenFailure(Headers headers) {
        var header = headers.lastHeader(KafkaUtils.VALUE_DESERIALIZER_EXCEPTION_HEADER);
        var failure = delegate instanceof ErrorHandlingDeserializer && header != null
                ? SerializationUtils.byteArrayToDeserializationException(new LogAccessor(getClass()), header)
                : null;
        if (failure != null) {
            throw failure;
        }
        return Optional.empty();
    }
}
