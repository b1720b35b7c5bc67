package io.highwater.listeners.internal.decode;

import io.highwater.outbox.consume.annotation.RecordMapping;
import io.highwater.outbox.consume.annotation.RecordMapping.Preset;
import java.util.List;
import java.util.Optional;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/// A [RecordMapping] with its preset applied and its placeholders resolved.
///
/// @param typeHeaders the headers that may hold the type; the first one present is used
/// @param isDebezium whether key and value may be wrapped by Debezium's outbox router
record Mapping(Optional<String> idHeader, Optional<String> idField, List<String> typeHeaders, boolean isDebezium) {
    static Mapping of(RecordMapping annotation, StringValueResolver placeholders) {
        var isDebezium = annotation.value() == Preset.DEBEZIUM_OUTBOX;
        var idField = resolve(annotation.idField(), placeholders);
        return new Mapping(
                resolve(annotation.idHeader(), placeholders)
                        .or(() -> Optional.of(DebeziumOutbox.ID).filter(any -> isDebezium && idField.isEmpty())),
                idField,
                resolve(annotation.typeHeader(), placeholders).map(List::of).orElse(typeHeadersOf(annotation.value())),
                isDebezium);
    }

    private static List<String> typeHeadersOf(Preset preset) {
        return switch (preset) {
            case NONE -> List.of();
            case DEBEZIUM_OUTBOX -> List.of(DebeziumOutbox.EVENT_TYPE, DebeziumOutbox.TYPE);
            case SPRING_MODULITH -> List.of("__TypeId__");
        };
    }

    private static Optional<String> resolve(String attribute, StringValueResolver placeholders) {
        return Optional.ofNullable(placeholders.resolveStringValue(attribute)).filter(StringUtils::hasText);
    }

    boolean namesId() {
        return idHeader.isPresent() || idField.isPresent();
    }
}
