package io.highwater.listeners.internal.endpoint;

import static io.highwater.listeners.internal.endpoint.EndpointCheck.refusal;

import io.highwater.outbox.consume.annotation.RecordMapping;
import org.apache.kafka.common.serialization.Deserializer;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.config.KafkaListenerEndpoint;

/// Rejects a [RecordMapping] that cannot work as declared.
record MappingCheck(KafkaListenerEndpoint endpoint, ListenerDeclaration listener) {
    void run() {
        for (var method : listener.methods()) {
            if (method.has(KafkaHandler.class)
                    && AnnotatedElementUtils.hasAnnotation(method.implementation(), RecordMapping.class)) {
                throw refusal(
                        method, "has a @RecordMapping, which all @KafkaHandler methods share: move it to the class");
            }
        }
        listener.mapping().ifPresent(this::check);
    }

    private void check(RecordMapping mapping) {
        var hasClass = mapping.deserializer() != Deserializer.class;
        var hasBean = !mapping.deserializerBean().isEmpty();
        if (hasClass && hasBean) {
            throw refusal(listener, "has both deserializer and deserializerBean in its @RecordMapping: remove one");
        }
        if (!mapping.idHeader().isEmpty() && !mapping.idField().isEmpty()) {
            throw refusal(listener, "has both idHeader and idField in its @RecordMapping: remove one");
        }
        if (mapping.types().length > 0 && listener.any(method -> method.has(KafkaHandler.class))) {
            throw refusal(listener, "has types in its @RecordMapping: give each @KafkaHandler's class a @MessageType");
        }
        if (!listener.any(method -> method.mentionsMessages() || method.isDefault())) {
            throw refusal(listener, "has a @RecordMapping, but no parameter for the payload");
        }
        if (!hasClass
                && !hasBean
                && endpoint.getBatchListener() == null
                && listener.any(ListenerMethod::mayTakeArray)) {
            throw refusal(
                    listener,
                    "takes a list: set batch = \"true\" for the records of a poll, or batch = \"false\" for the JSON"
                            + " array of one record");
        }
    }
}
