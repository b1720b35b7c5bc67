package io.highwater.saga.internal.data;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.internal.json.Difference;
import io.highwater.outbox.internal.json.StrictJson;
import io.highwater.outbox.schema.SetupException;
import io.highwater.saga.engine.SagaDefinition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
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

    private final StrictJson exact;
    private final StrictJson legacy;
    private final Map<Class<?>, Predicate<String>> ignoredNames = new ConcurrentHashMap<>();
    private final Set<String> enumAliases = ConcurrentHashMap.newKeySet();

    public SagaJson(JsonMapper application) {
        var reporting = application
                .rebuild()
                .addModule(new SimpleModule("unknown-fields").setDeserializerModifier(new ReportUnknown()))
                .build();
        var lossless = reporting
                .rebuild()
                .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(
                        DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS,
                        DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE,
                        DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
                        DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID,
                        DateTimeFeature.TRUNCATE_TO_MSECS_ON_READ,
                        DateTimeFeature.TRUNCATE_TO_MSECS_ON_WRITE)
                .disable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .build();
        var builder = lossless.rebuild();
        exact = new StrictJson(builder.annotationIntrospector(
                        AnnotationIntrospector.pair(new IncludeAll(), builder.annotationIntrospector()))
                .build());
        legacy = new StrictJson(reporting);
        allFields = exact.mapper();
        declaredFields = new StrictJson(lossless).mapper();
        settableFields = allFields
                .rebuild()
                .enable(MapperFeature.REQUIRE_SETTERS_FOR_GETTERS)
                .build();
    }

    /// @throws SetupException if a class of the definition's data, elements or messages would lose a field
    public void requireStorable(SagaDefinition<?> definition) {
        var messages = Stream.concat(definition.messageTypes().values().stream(), Stream.of(definition.signalTypes()))
                .<Class<?>>flatMap(Collection::stream)
                .flatMap(MessageTypes::classesOf)
                .toList();
        var stored = Stream.of(
                        List.of(definition.dataType()),
                        definition.elementTypes().values(),
                        messages)
                .<Class<?>>flatMap(Collection::stream)
                .map(exact::problemOfRoundTrip);
        Stream.concat(stored, messages.stream().map(exact::problemOfReading))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(problem -> {
                    throw new SetupException("The %s cannot be stored. %s.".formatted(definition, problem));
                });
    }

    /// @param isLegacy whether to use the application's time zone
    Object read(JsonNode tree, Class<?> type, boolean isLegacy, UnmatchedFields unmatched) {
        return unmatched.read((isLegacy ? legacy : exact).readerOfStored(type), tree);
    }

    /// Whether any class that was deserialized declares a field of this name as ignored.
    boolean ignores(String name) {
        return ignoredNames.values().stream().anyMatch(it -> it.test(name));
    }

    /// Whether an enum that was deserialized has this text in a `@JsonAlias`.
    boolean isEnumAlias(String text) {
        return enumAliases.contains(text);
    }

    public List<Difference> differences(Object given, Object copy) {
        return exact.differences(given, copy);
    }

    private static final class IncludeAll extends NopAnnotationIntrospector {
        @Override
        public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated element) {
            return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
        }
    }

    /// Overrides `@JsonIgnoreProperties(ignoreUnknown = true)`, which would hide a renamed field, and notes the
    /// old names that a class declares.
    private final class ReportUnknown extends ValueDeserializerModifier {
        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription.Supplier bean, BeanDeserializerBuilder builder) {
            builder.setIgnoreUnknownProperties(false);
            ignoredNames.put(bean.getBeanClass(), builder::hasIgnorable);
            return builder;
        }

        @Override
        public ValueDeserializer<?> modifyEnumDeserializer(
                DeserializationConfig config,
                JavaType type,
                BeanDescription.Supplier bean,
                ValueDeserializer<?> reader) {
            for (var constant : bean.getClassInfo().fields()) {
                Optional.ofNullable(constant.getAnnotation(JsonAlias.class))
                        .ifPresent(alias -> enumAliases.addAll(List.of(alias.value())));
            }
            return reader;
        }
    }
}
