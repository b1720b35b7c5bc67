package io.highwater.listeners.internal.adapter;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.JsonKafkaHeaderMapper;
import org.springframework.kafka.support.KafkaHeaderMapper;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.SimpleKafkaHeaderMapper;
import org.springframework.kafka.support.converter.MessagingMessageConverter;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.GenericMessage;

/// Creates the `Message` for an [Invocation], whose payload is already decoded. Headers are mapped only if they are
/// needed, so that a malformed header does not fail a method that reads none.
final class InvocationConverter extends MessagingMessageConverter {
    private static final KafkaHeaderMapper HEADERS = new JsonKafkaHeaderMapper();

    InvocationConverter() {
        setHeaderMapper(SimpleKafkaHeaderMapper.forInboundOnlyWithMatchers("!*"));
    }

    @Override
    public Message<?> toMessage(
            ConsumerRecord<?, ?> shown,
            @Nullable Object acknowledgment,
            @Nullable Object consumer,
            @Nullable Type type) {
        var invocation = (Invocation) Objects.requireNonNull(acknowledgment);
        var delivery = invocation.deliveries.getFirst();
        var record = delivery.unwrapped();
        var isForErrorHandler = invocation.earlierFailure != null;
        var headers = new HashMap<String, Object>();
        if (invocation.signature.needsHeaders() || isForErrorHandler) {
            HEADERS.toHeaders(record.headers(), headers);
            headers.put(KafkaHeaders.DELIVERY_ATTEMPT, invocation.attempt);
        }
        headers.putAll(super.toMessage(record, acknowledgment, consumer, type).getHeaders());
        if (isForErrorHandler || !invocation.signature.takesHeaders()) {
            headers.put(KafkaHeaders.NATIVE_HEADERS, record.headers());
        }
        if (isForErrorHandler) {
            headers.put(KafkaHeaders.RAW_DATA, delivery.record());
        } else if (invocation.signature.takesKeyAsText() && record.key() != null) {
            headers.put(KafkaHeaders.RECEIVED_KEY, delivery.envelope().key());
        }
        return new GenericMessage<>(delivery.payload(), headers);
    }
}
