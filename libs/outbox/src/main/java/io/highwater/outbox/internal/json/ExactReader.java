package io.highwater.outbox.internal.json;

import io.highwater.outbox.LogText;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/// Reads with an application's mapper, and keeps what Jackson by default writes but does not read back: final fields
/// with a getter, the order of a set, and the offset of a time. A mapper with a time zone still converts times to it.
///
/// Thread-safety: any thread.
public final class ExactReader {
    private static final Logger LOG = LoggerFactory.getLogger(ExactReader.class);

    private final JsonMapper withFinalFields;
    private final JsonMapper withoutFinalFields;
    private final Set<Class<?>> warnedOf = ConcurrentHashMap.newKeySet();

    public ExactReader(JsonMapper json) {
        var builder = json.rebuild()
                .addModule(new SimpleModule("ordered-sets").addAbstractTypeMapping(Set.class, LinkedHashSet.class));
        if (!json.deserializationConfig().hasExplicitTimeZone()) {
            builder.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        }
        withoutFinalFields = builder.build();
        withFinalFields = withoutFinalFields
                .rebuild()
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .build();
    }

    /// @param source calls `readValue`, and may be asked twice
    /// @throws JacksonException when the JSON does not fit the type
    public <T> T read(Class<T> type, Function<ObjectReader, T> source) {
        try {
            return source.apply(withFinalFields.readerFor(type));
        } catch (JacksonException e) { // A constructor may compute a final field of a type that Jackson cannot read.
            var value = source.apply(withoutFinalFields.readerFor(type));
            if (warnedOf.add(type)) {
                LOG.warn("{} is read without its final fields: {}", type.getName(), LogText.of(describe(e)));
            }
            return value;
        }
    }

    /// The field, if it is known, and what is wrong: `lines.0.price: Cannot deserialize…`
    public static String describe(JacksonException e) {
        var field = e.getPath().stream()
                .map(part -> Objects.requireNonNullElse(part.getPropertyName(), String.valueOf(part.getIndex())))
                .collect(Collectors.joining("."));
        return field.isEmpty() ? e.getOriginalMessage() : field + ": " + e.getOriginalMessage();
    }
}
