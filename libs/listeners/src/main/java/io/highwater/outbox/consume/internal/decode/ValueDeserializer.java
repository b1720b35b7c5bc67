package io.highwater.outbox.consume.internal.decode;

import io.highwater.outbox.UndecodableMessageException;
import io.highwater.outbox.consume.internal.failure.Causes;
import io.highwater.outbox.consume.internal.failure.RetryPolicy;
import io.highwater.outbox.consume.internal.failure.ServerUnavailableException;
import io.highwater.outbox.consume.internal.transaction.HandlerTimeout;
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

/// Calls the application's deserializer under the time limit of a handler, and classifies its failures.
///
/// Thread-safety: any thread.
///
/// @param name for health and errors
record ValueDeserializer(
        Deserializer<?> delegate, String name, String group, RetryPolicy policy, HandlerTimeout timeout) {
    /// @param record has a value
    /// @throws ServerUnavailableException if the schema registry is at fault
    /// @throws UndecodableMessageException if the record is
    Object deserialize(ConsumerRecord<byte[], byte[]> record) {
        Optional<Object> payload;
        try {
            payload = timeout.call(group, name, () -> call(record));
        } catch (Exception | OutOfMemoryError e) { // Avro allocates whatever length it reads from broken bytes.
            if (policy.isOutage(e) || (policy.isRetryable(e) && RegistryOutages.explain(e))) {
                throw new ServerUnavailableException(name + " failed", e);
            }
            var reasons = Causes.causes(e).map(Throwable::toString).collect(Collectors.joining(", caused by "));
            throw new UndecodableMessageException("%s failed: %s".formatted(name, reasons), e);
        }
        // A null must not pass for a tombstone.
        return payload.orElseThrow(() -> new UndecodableMessageException(name + " has returned null"));
    }

    /// A deserializer may remove headers, so it gets copies: a retry and a dead letter need the record as it was.
    private Optional<Object> call(ConsumerRecord<byte[], byte[]> record) {
        var headers = new RecordHeaders(record.headers().toArray());
        var value = ByteBuffer.wrap(record.value().clone());
        synchronized (delegate) { // Kafka gives each consumer its own, so none needs to be thread-safe.
            return Optional.<Object>ofNullable(delegate.deserialize(record.topic(), headers, value))
                    .or(() -> rethrowHiddenFailure(headers));
        }
    }

    /// Spring's `ErrorHandlingDeserializer` puts its delegate's exception into a header, and returns null.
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
