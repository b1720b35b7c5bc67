package io.highwater.outbox.consume;

import io.highwater.outbox.CurrentMessage;
import io.highwater.outbox.Envelope;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.kafka.support.JsonKafkaHeaderMapper;
import org.springframework.kafka.support.KafkaHeaderMapper;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.support.MessageHandlerMethodFactory;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.messaging.support.MessageHeaderAccessor;

/// Lets the methods of typed listeners ask for the [Envelope] and for headers. A resolver would replace the
/// application's own.
///
/// @param usual the application's way to call the methods of listeners
record ListenerArgumentResolver(MessageHandlerMethodFactory usual) implements MessageHandlerMethodFactory {
    private static final KafkaHeaderMapper HEADERS = new JsonKafkaHeaderMapper();

    /// What spring-kafka has made of a record, with the decoded payload and, for the moment, its headers unmapped.
    static Message<?> of(Message<?> converted, ConsumerRecord<?, ?> record, Object payload) {
        return MessageBuilder.withPayload(payload)
                .copyHeaders(converted.getHeaders())
                .setHeader(KafkaHeaders.NATIVE_HEADERS, record.headers())
                .build();
    }

    @Override
    public InvocableHandlerMethod createInvocableHandlerMethod(Object bean, Method method) {
        var handler = usual.createInvocableHandlerMethod(bean, method);
        var parameters = List.of(handler.getMethodParameters());
        var takesHeaders = parameters.stream().anyMatch(ListenerArgumentResolver::isForHeaders);
        var takesKeyAsBytes = parameters.stream().anyMatch(ListenerArgumentResolver::isKeyAsBytes);
        return new InvocableHandlerMethod(handler) {
            @Override
            public @Nullable Object invoke(Message<?> message, @Nullable Object... provided) throws Exception {
                var envelope = CurrentMessage.get().orElseThrow();
                @Nullable Object[] withEnvelope = Arrays.copyOf(provided, provided.length + 1);
                withEnvelope[provided.length] = envelope;
                return handler.invoke(
                        takesHeaders ? withHeaders(message, envelope, takesKeyAsBytes) : message, withEnvelope);
            }
        };
    }

    /// A header that cannot be mapped fails only its own record, and only a method that asks for headers.
    private static Message<?> withHeaders(Message<?> message, Envelope envelope, boolean keyAsBytes) {
        var headers = new HashMap<String, Object>();
        if (message.getHeaders().get(KafkaHeaders.NATIVE_HEADERS)
                instanceof org.apache.kafka.common.header.Headers raw) {
            HEADERS.toHeaders(raw, headers);
        }
        headers.putAll(message.getHeaders());
        headers.remove(KafkaHeaders.NATIVE_HEADERS);
        if (!keyAsBytes) {
            headers.put(KafkaHeaders.RECEIVED_KEY, envelope.key());
        }
        return new GenericMessage<>(message.getPayload(), headers);
    }

    private static boolean isForHeaders(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(Header.class)
                || parameter.hasParameterAnnotation(Headers.class)
                || Stream.of(Message.class, MessageHeaders.class, MessageHeaderAccessor.class)
                        .anyMatch(type -> type.isAssignableFrom(parameter.getParameterType()));
    }

    private static boolean isKeyAsBytes(MethodParameter parameter) {
        var header = parameter.getParameterAnnotation(Header.class);
        return header != null
                && header.name().equals(KafkaHeaders.RECEIVED_KEY)
                && parameter.getParameterType() == byte[].class;
    }
}
