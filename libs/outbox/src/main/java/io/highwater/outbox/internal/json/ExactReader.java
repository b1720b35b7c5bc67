package io.highwater.outbox.internal.json;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/// Reads JSON with an application's mapper, and preserves data that Jackson by default writes but does not read back:
/// final fields with a getter, set order, and date-time offsets. A mapper with a time zone still converts times to it.
///
/// Thread-safety: any thread.
public final class ExactReader {
    private final JsonMapper withFinalFields;
    private final JsonMapper withoutFinalFields;
    private final Warnings warnings = new Warnings(ExactReader.class);

    /// Whether a class with final fields was seen. Until then, each value is read only once.
    private volatile boolean hasMetFinalFields;

    public ExactReader(JsonMapper json) {
        var builder = json.rebuild();
        if (json.deserializationConfig()
                .mapAbstractType(json.constructType(Set.class))
                .hasRawClass(Set.class)) {
            builder.addModule(new SimpleModule("ordered-sets").addAbstractTypeMapping(Set.class, LinkedHashSet.class));
        }
        if (!json.deserializationConfig().hasExplicitTimeZone()) {
            builder.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        }
        withoutFinalFields = builder.build();
        withFinalFields = withoutFinalFields
                .rebuild()
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .addModule(new SimpleModule("final-fields").setDeserializerModifier(new FinalFieldDetector()))
                .build();
    }

    /// Reads a value. Final fields keep the values that a constructor computed, if those match the JSON.
    ///
    /// @param source calls `readValue`, and may be invoked several times
    /// @throws JacksonException if the JSON does not match the type
    public Object read(Type type, Function<ObjectReader, Object> source) {
        var javaType = withoutFinalFields.constructType(type);
        Supplier<Object> plain = () -> source.apply(withoutFinalFields.readerFor(javaType));
        Object filled;
        try {
            filled = source.apply(withFinalFields.readerFor(javaType));
        } catch (JacksonException e) {
            var value = plain.get();
            requireHarmless(e, value, (JsonNode) source.apply(withoutFinalFields.readerFor(JsonNode.class)));
            return value;
        }
        return hasMetFinalFields ? plainIfSame(plain, filled) : filled;
    }

    private Object plainIfSame(Supplier<Object> plain, Object filled) {
        try {
            var value = plain.get();
            return withoutFinalFields.writeValueAsString(value).equals(withoutFinalFields.writeValueAsString(filled))
                    ? value
                    : filled;
        } catch (JacksonException e) { // A getter or a constructor needs the final fields.
            return filled;
        }
    }

    /// Handles the failure to read a final field. An invalid value is an error. A type that Jackson can never read
    /// only causes a warning, because the application already works without that field.
    private void requireHarmless(JacksonException failure, Object value, JsonNode received) {
        var field = failure.getPath().stream()
                .map(JacksonException.Reference::getPropertyName)
                .filter(Objects::nonNull)
                .toList();
        if (failure instanceof InvalidDefinitionException) {
            warnings.once(value.getClass().getName() + " is read without its final fields: " + describe(failure));
            return;
        }
        var computed = JsonValues.of(JsonValues.parse(withoutFinalFields.writeValueAsString(value)));
        if (!Objects.equals(
                computed.byField().get(field), JsonValues.of(received).byField().get(field))) {
            throw failure;
        }
    }

    /// Returns the field, if known, and the problem, such as `lines.0.price: Cannot deserialize…`.
    public static String describe(JacksonException e) {
        var field = e.getPath().stream()
                .map(part -> Objects.requireNonNullElse(part.getPropertyName(), String.valueOf(part.getIndex())))
                .collect(Collectors.joining("."));
        return field.isEmpty() ? e.getOriginalMessage() : field + ": " + e.getOriginalMessage();
    }

    private final class FinalFieldDetector extends ValueDeserializerModifier {
        @Override
        public List<BeanPropertyDefinition> updateProperties(
                DeserializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyDefinition> properties) {
            if (properties.stream()
                    .anyMatch(it -> it.getMutator() instanceof AnnotatedField field
                            && Modifier.isFinal(field.getModifiers()))) {
                hasMetFinalFields = true;
            }
            return properties;
        }
    }
}
