package io.highwater.outbox.consume.internal.endpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.springframework.core.ResolvableType;
import org.springframework.messaging.Message;

/// A parameter that gets the payload: by itself, in a wrapper, or as a list of either.
record PayloadParameter(ResolvableType type) {
    /// A type such as `Enum<E extends Enum<E>>` has arguments at any depth.
    private static final int MAX_DEPTH = 4;

    boolean mentionsMessages() {
        return mentionsMessages(type, MAX_DEPTH);
    }

    private static boolean mentionsMessages(ResolvableType type, int depth) {
        var parts = type.isArray() ? Stream.of(type.getComponentType()) : Stream.of(type.getGenerics());
        return isMessage(type) || (depth > 0 && parts.anyMatch(part -> mentionsMessages(part, depth - 1)));
    }

    boolean isPlain() {
        return isMessage(type);
    }

    boolean isList() {
        return !isPlain() && (type.isArray() ? type.toClass() != byte[].class : is(type, Iterable.class));
    }

    /// Whether spring-kafka can fill it with messages. It knows wrapped elements only in a `List` and in
    /// `ConsumerRecords`. A `Set` would merge messages whose payloads are equal.
    boolean isSupported() {
        if (!isList()) {
            return MessageClasses.standsForMessages(payloadClass());
        }
        if (type.toClass() == List.class || is(type, ConsumerRecords.class)) {
            return MessageClasses.standsForMessages(payloadClass()) && !is(element(), Optional.class);
        }
        return isMessage(element()) && (type.isArray() || type.toClass().isAssignableFrom(ArrayList.class));
    }

    Class<?> payloadClass() {
        var element = element();
        if (is(element, ConsumerRecord.class)) {
            return element.as(ConsumerRecord.class).getGeneric(1).toClass();
        }
        var isWrapper = !isMessage(element) && (is(element, Message.class) || is(element, Optional.class));
        return (isWrapper ? element.getGeneric(0) : element).toClass();
    }

    /// Empty unless it takes whole records.
    Optional<RecordFormat> recordFormat() {
        return is(element(), ConsumerRecord.class)
                ? Optional.of(RecordFormat.declaredBy(element().as(ConsumerRecord.class)))
                : Optional.empty();
    }

    private ResolvableType element() {
        if (!isList()) {
            return type;
        }
        return type.isArray()
                ? type.getComponentType()
                : type.as(Iterable.class).getGeneric(0);
    }

    private static boolean isMessage(ResolvableType type) {
        return MessageClasses.standsForMessages(type.toClass());
    }

    private static boolean is(ResolvableType type, Class<?> kind) {
        return kind.isAssignableFrom(type.toClass());
    }
}
