package io.highwater.listeners.internal.decode;

import io.highwater.outbox.consume.annotation.RecordMapping;
import io.highwater.outbox.consume.annotation.RecordMapping.Preset;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/// A [RecordMapping] with its preset applied and its placeholders resolved.
///
/// @param typeHeaders the headers that may hold the type; the first one present is used
/// @param assumesHeader whether the listener names no type header, so that Spring's is read if the
/// record has no other type
/// @param isDebezium whether key and value may be wrapped by Debezium's outbox router
record Mapping(
        Optional<String> idHeader,
        Optional<String> idField,
        List<String> typeHeaders,
        boolean assumesHeader,
        boolean isDebezium) {
    /// @param isJson false if a deserializer decodes the values
    static Mapping of(RecordMapping annotation, boolean isJson, StringValueResolver placeholders) {
        var isDebezium = annotation.value() == Preset.DEBEZIUM_OUTBOX;
        var idField = resolve(annotation.idField(), placeholders);
        return new Mapping(
                resolve(annotation.idHeader(), placeholders)
                        .or(() -> Optional.of(DebeziumOutbox.ID).filter(_ -> isDebezium && idField.isEmpty())),
                idField,
                resolve(annotation.typeHeader(), placeholders)
                        .map(List::of)
                        .orElse(typeHeadersOf(annotation.value(), isJson)),
                annotation.value() == Preset.NONE
                        && resolve(annotation.typeHeader(), placeholders).isEmpty(),
                isDebezium);
    }

    /// Spring's JSON deserializer reads its type header itself, and may map its names to other classes.
    private static List<String> typeHeadersOf(Preset preset, boolean isJson) {
        return switch (preset) {
            case NONE -> isJson ? List.of(SpringTypeHeader.NAME) : List.of();
            case DEBEZIUM_OUTBOX -> List.of(DebeziumOutbox.EVENT_TYPE, DebeziumOutbox.TYPE);
            case SPRING_MODULITH -> List.of(SpringTypeHeader.NAME);
        };
    }

    private static Optional<String> resolve(String attribute, StringValueResolver placeholders) {
        return Optional.ofNullable(placeholders.resolveStringValue(attribute)).filter(StringUtils::hasText);
    }

    /// Returns the type that a header of the record names.
    Optional<String> typeOf(ConsumerRecord<?, ?> record) {
        return typeHeaders.stream()
                .flatMap(header -> Records.header(record, header)
                        .filter(type -> !header.equals(SpringTypeHeader.NAME) || SpringTypeHeader.namesEvent(type))
                        .stream())
                .findFirst();
    }

    boolean namesId() {
        return idHeader.isPresent() || idField.isPresent();
    }
}
