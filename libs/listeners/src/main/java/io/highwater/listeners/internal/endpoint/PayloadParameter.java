package io.highwater.listeners.internal.endpoint;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.springframework.core.ResolvableType;
import org.springframework.kafka.support.KafkaNull;
import org.springframework.messaging.Message;

/// A parameter that receives the payload: directly, in a wrapper, or as a list of either.
record PayloadParameter(ResolvableType type, Messages messages) {
    /// Recursion limit, because a type such as `Enum<E extends Enum<E>>` has arguments at any depth.
    private static final int MAX_DEPTH = 4;

    private static final List<Class<?>> WRAPPERS = List.of(ConsumerRecord.class, Message.class, Optional.class);

    /// The rule for which classes count as messages.
    enum Messages {
        /// Only classes with a message type name.
        NAMED,
        /// All classes but the wrappers. A collection holds the messages of a poll.
        ANY,
        /// All classes but the wrappers. A collection is the payload of one record.
        ANY_ALSO_COLLECTIONS
    }

    boolean mentionsMessages() {
        return messages == Messages.NAMED ? mentionsMessages(type, MAX_DEPTH) : !is(type, KafkaNull.class);
    }

    private static boolean mentionsMessages(ResolvableType type, int depth) {
        var parts = type.isArray() ? Stream.of(type.getComponentType()) : Stream.of(type.getGenerics());
        return MessageClasses.standsForMessages(type.toClass())
                || (depth > 0 && parts.anyMatch(part -> mentionsMessages(part, depth - 1)));
    }

    boolean isPlain() {
        return messages == Messages.NAMED ? isMessage(type) : mentionsMessages() && !isList() && isMessage(type);
    }

    boolean isList() {
        var isArray = type.isArray() && type.toClass() != byte[].class;
        return switch (messages) {
            case NAMED -> !isPlain() && (isArray || is(type, Iterable.class));
            // A JsonNode is iterable, too.
            case ANY -> isArray || is(type, Collection.class) || is(type, ConsumerRecords.class);
            case ANY_ALSO_COLLECTIONS -> is(type, ConsumerRecords.class);
        };
    }

    /// Whether this list parameter could also be meant for the JSON array of a single record.
    boolean mayBeArray() {
        return isList() && isMessage(element()) && !MessageClasses.standsForMessages(payloadClass());
    }

    /// Whether spring-kafka can pass messages in this type. It supports wrapped elements only in a `List` and in
    /// `ConsumerRecords`. A `Set` would merge messages whose payloads are equal.
    boolean isSupported() {
        if (!isList()) {
            return isMessage(payloadType());
        }
        if (type.toClass() == List.class || is(type, ConsumerRecords.class)) {
            return isMessage(payloadType()) && !is(element(), Optional.class);
        }
        return isMessage(element()) && (type.isArray() || type.toClass().isAssignableFrom(ArrayList.class));
    }

    Class<?> payloadClass() {
        return payloadType().toClass();
    }

    /// Returns the payload type with all type variables and wildcards resolved to classes.
    ResolvableType resolvedPayloadType() {
        return resolve(payloadType(), 2 * MAX_DEPTH);
    }

    private static ResolvableType resolve(ResolvableType type, int depth) {
        var raw = ResolvableType.forClass(type.toClass());
        if (depth == 0 || !raw.hasGenerics()) {
            return raw;
        }
        return ResolvableType.forClassWithGenerics(
                type.toClass(),
                Stream.of(type.getGenerics())
                        .map(argument -> resolve(argument, depth - 1))
                        .toArray(ResolvableType[]::new));
    }

    private ResolvableType payloadType() {
        var element = element();
        if (is(element, ConsumerRecord.class)) {
            return element.as(ConsumerRecord.class).getGeneric(1);
        }
        var isWrapper = !isMessage(element) && (is(element, Message.class) || is(element, Optional.class));
        return isWrapper ? element.getGeneric(0) : element;
    }

    /// Returns the declared format, or empty unless the parameter or its elements are `ConsumerRecord`s.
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

    private boolean isMessage(ResolvableType type) {
        return messages == Messages.NAMED
                ? MessageClasses.standsForMessages(type.toClass())
                : WRAPPERS.stream().noneMatch(wrapper -> is(type, wrapper));
    }

    private static boolean is(ResolvableType type, Class<?> kind) {
        return kind.isAssignableFrom(type.toClass());
    }
}
