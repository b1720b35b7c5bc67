package io.highwater.outbox.internal.json;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/// Refuses a message that lacks a value, so that a renamed field is not mistaken for null or zero.
final class MessageFieldRules implements FieldRules {
    private static final String MISSING = "is missing";

    private final Supplier<JsonValues> document;

    /// @param document the whole message, which is parsed only if a list's element lacks a field
    MessageFieldRules(Supplier<JsonNode> document) {
        this.document = SingletonSupplier.of(() -> JsonValues.of(document.get()));
    }

    @Override
    public void onAbsent(Object bean, BeanProperty property, String name, JsonParser parser) {
        if (!property.isOptional()
                && property.isUnsetIn(bean)
                && (property.isPrimitive() || !isInAnotherElement(name, parser))) {
            throw new RefusedValueException(parser, MISSING).prependPath(bean, name);
        }
    }

    /// If another element of the list has the field, its producer has omitted a null, and has not renamed it.
    private boolean isInAnotherElement(String name, JsonParser parser) {
        var path = new ArrayList<>(List.of(name));
        var isInList = false;
        for (var level = parser.streamReadContext(); level != null; level = level.getParent()) {
            isInList |= level.inArray();
            if (level.inObject() && level.currentName() != null) {
                path.addFirst(level.currentName());
            }
        }
        return isInList && document.get().has(path);
    }

    @Override
    public void onCreated(Object bean, BeanClass type, JsonParser parser) {
        for (var field : type.fields()) {
            if (field.isRead() && field.nulls().isBrokenBy(field.valueIn(bean))) {
                var predicate = field.valueIn(bean) == null ? MISSING : "has a null element";
                throw new RefusedValueException(parser, predicate).prependPath(bean, field.name());
            }
        }
    }
}
