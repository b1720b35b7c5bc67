package io.highwater.saga.internal.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.outbox.internal.json.Difference;
import io.highwater.outbox.internal.json.EnumNames;
import io.highwater.outbox.internal.json.ExactReader;
import io.highwater.outbox.internal.json.RoundTrip;
import io.highwater.outbox.internal.json.Warnings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/// Variants of the application's mapper without the settings that drop or round values. Modules and naming are kept.
///
/// Thread-safety: any thread.
public final class SagaJson {
    /// Writes all fields, including nulls and empty values.
    final JsonMapper allFields;

    /// Omits the fields that `@JsonInclude` or the application's mapper excludes.
    final JsonMapper declaredFields;

    /// Omits the properties that only have a getter.
    final JsonMapper settableFields;

    private final ExactReader reader;
    private final ExactReader legacyReader;
    private final RoundTrip roundTrip;
    private final boolean strict;
    private final Map<Class<?>, Predicate<String>> ignoredNames = new ConcurrentHashMap<>();
    private final Warnings warnings = new Warnings(SagaJson.class);

    /// @param strict whether warnings about the data are thrown as exceptions
    public SagaJson(JsonMapper application, boolean strict) {
        this.strict = strict;
        var tolerant = EnumNames.addTo(application)
                .rebuild()
                // Stored JSON lacks added primitive fields, and SchemaChange handles unknown fields.
                .disable(
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .addModule(new SimpleModule("unknown-fields").setDeserializerModifier(new ReportUnknown()))
                .build();
        declaredFields = tolerant.rebuild()
                .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(
                        DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS,
                        DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE,
                        DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
                        DateTimeFeature.TRUNCATE_TO_MSECS_ON_READ,
                        DateTimeFeature.TRUNCATE_TO_MSECS_ON_WRITE)
                .disable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .build();
        var builder = declaredFields.rebuild();
        allFields = builder.annotationIntrospector(
                        AnnotationIntrospector.pair(new IncludeAll(), builder.annotationIntrospector()))
                .build();
        settableFields = allFields
                .rebuild()
                .enable(MapperFeature.REQUIRE_SETTERS_FOR_GETTERS, MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .build();
        reader = new ExactReader(declaredFields);
        legacyReader = new ExactReader(tolerant);
        roundTrip = new RoundTrip(allFields);
    }

    /// @param isLegacy whether to use the application's time zone, and `Double` for fractions in `Object` fields
    Object read(JsonNode tree, Class<?> type, boolean isLegacy, UnknownFields unknown) {
        return isLegacy
                ? legacyReader.read(type, json -> unknown.read(json, tree, (it, node) -> it.readValue(node.toString())))
                : reader.read(type, json -> unknown.read(json, tree, ObjectReader::readValue));
    }

    /// Whether any class that was deserialized declares a field of this name as ignored.
    boolean ignores(String name) {
        return ignoredNames.values().stream().anyMatch(it -> it.test(name));
    }

    public List<Difference> differences(Object given, Object copy) {
        return roundTrip.differences(given, copy);
    }

    /// Logs a warning once for a problem that may be harmless.
    ///
    /// @throws IllegalArgumentException if the problem is a loss of data, or in strict mode
    void report(String problem, boolean isLoss) {
        if (isLoss || strict) {
            throw new IllegalArgumentException(problem);
        }
        warnings.once(problem);
    }

    private static final class IncludeAll extends NopAnnotationIntrospector {
        @Override
        public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated element) {
            return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
        }
    }

    /// Overrides `@JsonIgnoreProperties(ignoreUnknown = true)`, which would hide a renamed field.
    private final class ReportUnknown extends ValueDeserializerModifier {
        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription.Supplier bean, BeanDeserializerBuilder builder) {
            builder.setIgnoreUnknownProperties(false);
            ignoredNames.put(bean.getBeanClass(), builder::hasIgnorable);
            return builder;
        }
    }
}
