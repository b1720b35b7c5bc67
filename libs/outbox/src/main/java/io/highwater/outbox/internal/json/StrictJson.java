package io.highwater.outbox.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.ZonedDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/// Writes and reads JSON with an application's mapper so that a value arrives unchanged, or is refused with the name
/// of its field. The outbox, the listeners and the sagas all use it.
///
/// - Each class is checked once, by Jackson's introspection: see [ClassCheck].
/// - Numbers, sets and absent fields are checked while Jackson reads them.
/// - Where only the value shows whether it survives, as in an `Object` field, it is compared with its copy:
///   see [MessageWriter].
///
/// Unlike Jackson's defaults, it fills final fields that have a getter, and keeps the order of a set. A time keeps its
/// offset and region, unless the mapper has a time zone.
///
/// Thread-safety: any thread.
public final class StrictJson {
    private final JsonMapper mapper;
    private final Map<Class<?>, BeanClass> beanClasses = new ConcurrentHashMap<>();
    private final Map<JavaType, ClassCheck.Result> checks = new ConcurrentHashMap<>();

    public StrictJson(JsonMapper application) {
        var module = new SimpleModule("strict-json")
                .setDeserializerModifier(new StrictDeserializerModifier(this::beanClass));
        var config = application.deserializationConfig();
        if (config.mapAbstractType(application.constructType(Set.class)).hasRawClass(Set.class)) {
            module.addAbstractTypeMapping(Set.class, LinkedHashSet.class);
        }
        var builder = EnumNames.addTo(application)
                .rebuild()
                .addModule(module)
                // Jackson cuts this fraction itself, and not in the parser.
                .withCoercionConfig(
                        BigInteger.class, it -> it.setCoercion(CoercionInputShape.Float, CoercionAction.Fail))
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        if (!config.hasExplicitTimeZone()) {
            builder.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                    .disable(
                            DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
                            DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID);
        }
        if (!config.isEnabled(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)) {
            // Without this shape, Jackson would write the region in place of a field's own pattern.
            builder.withConfigOverride(
                    ZonedDateTime.class,
                    it -> it.setFormat(it.getFormatOrEmpty().withShape(JsonFormat.Shape.STRING)));
        }
        mapper = builder.build();
    }

    /// Returns the mapper, whose own methods apply only some of the checks.
    public JsonMapper mapper() {
        return mapper;
    }

    /// Returns why a listener cannot take this type: it cannot be read, or a type argument does not say what to read.
    public Optional<String> problemOfReading(Type type) {
        var javaType = mapper.constructType(type);
        var check = check(javaType);
        var isRaw = javaType.getRawClass().getTypeParameters().length > 0
                && (javaType.getBindings().isEmpty()
                        || javaType.getBindings().getTypeParameters().stream().anyMatch(JavaType::isJavaLangObject));
        return Stream.concat(
                        check.unreadable().stream(),
                        check.untyped().stream()
                                .filter(_ -> isRaw && !javaType.isContainerType())
                                .map("%s would arrive as a map: declare the type arguments"::formatted))
                .findFirst();
    }

    /// Returns why the values of this type cannot be written and read again.
    public Optional<String> problemOfRoundTrip(Type type) {
        var check = check(mapper.constructType(type));
        return Stream.concat(check.unreadable().stream(), check.unwritable().stream())
                .findFirst();
    }

    /// Whether the class has a JSON property of this name, or is not read by its properties.
    public boolean mayRead(Class<?> type, String property) {
        var keepsAnything =
                type.isArray() || type.getName().startsWith("java.") || JsonNode.class.isAssignableFrom(type);
        return keepsAnything
                || beanClass(type).properties().stream()
                        .anyMatch(it -> it.name().equals(property));
    }

    /// Writes a value, and stops as soon as it has more than `maxBytes`.
    ///
    /// @return empty if it has stopped
    public static Optional<String> write(ObjectWriter writer, Object value, int maxBytes) {
        var output = new LimitedOutput(maxBytes);
        try {
            writer.writeValue(output, value);
        } catch (RuntimeException e) {
            if (!output.isExceeded()) {
                throw e;
            }
        }
        return output.isExceeded() ? Optional.empty() : Optional.of(output.toString(UTF_8));
    }

    /// Reads a message. A field may be absent only if it is declared optional or has a default.
    ///
    /// @throws JacksonException if the JSON does not fit the type; see [#describe]
    public Object readMessage(byte[] json, Type type) {
        var rules = new MessageFieldRules(() -> mapper.readTree(json));
        var reader = mapper.readerFor(mapper.constructType(type)).withAttribute(FieldRules.class, rules);
        return read(reader, reader.createParser(json));
    }

    /// Returns a reader for JSON that an earlier version of the class may have stored, which lacks the added fields.
    public ObjectReader readerOfStored(Class<?> type) {
        return mapper.readerFor(type).without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    }

    /// Reads a value with a reader of this class, and closes the parser.
    ///
    /// @throws JacksonException if the JSON does not fit the reader's type; see [#describe]
    public static Object read(ObjectReader reader, JsonParser parser) {
        try (var exact = new ExactNumberParser(parser)) {
            var value = reader.readValue(exact);
            if (value == null) {
                throw new RefusedValueException(exact, "is missing");
            }
            return value;
        }
    }

    /// Returns the values in which an object's copy from JSON differs, including the comparators of its collections.
    public List<Difference> differences(Object given, Object copy) {
        return RoundTrip.differences(given, copy, this, true);
    }

    /// Returns the field and its problem, such as `Trip.legs[].price is missing`. Masks the keys of maps, which may
    /// be personal data.
    ///
    /// @param name the name of the whole value
    public static String describe(String name, JacksonException e) {
        var path = e.getPath().stream()
                .limit(20)
                .map(it -> it.getPropertyName() == null
                        ? "[]"
                        : it.from() instanceof Map ? ".*" : "." + it.getPropertyName())
                .collect(Collectors.joining("", name, ""));
        var problem = String.valueOf(e.getOriginalMessage());
        if (problem.contains(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES.name())) {
            return path + " is missing"; // Jackson's advice to turn that feature off would have no effect.
        }
        return path + (e instanceof RefusedValueException ? " " : ": ") + problem;
    }

    /// Returns the properties that are read into the class.
    public List<BeanProperty> propertiesOf(Class<?> type) {
        return beanClass(type).properties();
    }

    BeanClass beanClass(Class<?> type) {
        return beanClasses.computeIfAbsent(type, key -> BeanIntrospection.of(key, mapper));
    }

    /// Whether the application has asked for all times in one zone.
    boolean convertsTimes() {
        return mapper.isEnabled(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
    }

    ClassCheck.Result check(JavaType type) {
        return checks.computeIfAbsent(type, key -> ClassCheck.of(key, this));
    }
}
