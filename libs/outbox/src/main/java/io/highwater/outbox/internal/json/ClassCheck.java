package io.highwater.outbox.internal.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.exc.InvalidDefinitionException;

/// Follows the declared types of a class as Jackson resolves them, and finds what would not survive JSON.
final class ClassCheck {
    /// Values that a mapper changes if it rounds, trims or converts their classes. Each class is otherwise exact.
    private static final List<Object> SAMPLES = List.of(
            "",
            " Aa <é> ",
            new BigDecimal("1E+2"),
            true,
            'a',
            Byte.MIN_VALUE,
            Short.MIN_VALUE,
            Integer.MIN_VALUE,
            Long.MAX_VALUE,
            1f / 3,
            1d / 3,
            new BigDecimal("12345678901234567890.12345678900"),
            new UUID(1, 2),
            Duration.ofNanos(1),
            Instant.ofEpochSecond(1_000_000_000, 1),
            LocalDate.of(1901, 2, 3),
            LocalDateTime.of(1901, 2, 3, 16, 5, 6, 7),
            OffsetDateTime.of(1901, 2, 3, 16, 5, 6, 7, ZoneOffset.ofHoursMinutes(1, 2)));

    private static final Set<Class<?>> EXACT_CONTAINERS = Set.of(List.class, Set.class, Map.class, Optional.class);

    /// Ends the walk through a class whose type arguments grow with each level, such as `Nested<List<T>>`.
    private static final int MAX_TYPE_CHARS = 2_000;

    private final StrictJson json;
    private final DeserializationContext reading;
    private final Set<JavaType> visited = new HashSet<>();
    private final List<String> unreadable = new ArrayList<>();
    private final List<String> unwritable = new ArrayList<>();
    private final List<String> untyped = new ArrayList<>();
    private boolean isExact = true;

    /// Each list has sentences that name a field and its remedy.
    ///
    /// @param untyped the fields of the type `Object`, by path
    /// @param isExact whether only a null can keep a value of the class from surviving
    record Result(List<String> unreadable, List<String> unwritable, List<String> untyped, boolean isExact) {}

    private ClassCheck(StrictJson json, JsonParser parser) {
        this.json = json;
        this.reading = (DeserializationContext) parser.objectReadContext();
    }

    static Result of(JavaType type, StrictJson json) {
        try (var parser = json.mapper().createParser("")) {
            var check = new ClassCheck(json, parser);
            var name = type.getRawClass().getSimpleName();
            if (ClassUtils.isInnerClass(type.getRawClass())) {
                check.unreadable.add(name + " is an inner class: make it static");
            }
            check.visit(type, name, false);
            return new Result(check.unreadable, check.unwritable, check.untyped, check.isExact);
        }
    }

    /// @param hasTypeId whether the field that declares the type has a `@JsonTypeInfo`
    private void visit(JavaType type, String path, boolean hasTypeId) {
        try {
            if (type.isContainerType() || type.isReferenceType()) {
                visitContainer(type, path, hasTypeId);
            } else if (hasTypeId || reading.findTypeDeserializer(type) != null) {
                visitSubtypes(type, path);
            } else {
                visitClass(type, path);
            }
        } catch (InvalidDefinitionException e) {
            unreadable.add("%s cannot be mapped: %s".formatted(path, e.getOriginalMessage()));
        }
    }

    private void visitContainer(JavaType type, String path, boolean hasTypeId) {
        if (visited.add(type) || type.getContentType().isAbstract()) {
            isExact &= (type.isArrayType() || EXACT_CONTAINERS.contains(type.getRawClass()))
                    && (type.getKeyType() == null || type.getKeyType().hasRawClass(String.class));
            visit(type.getContentType(), type.isReferenceType() ? path : path + "[]", hasTypeId);
        }
    }

    private void visitSubtypes(JavaType type, String path) {
        isExact = false;
        var config = reading.getConfig();
        var annotated = reading.introspectClassAnnotations(type);
        for (var subtype : config.getSubtypeResolver().collectAndResolveSubtypesByClass(config, annotated)) {
            if (type.isTypeOrSuperTypeOf(subtype.getType())
                    && !Modifier.isAbstract(subtype.getType().getModifiers())) {
                visitClass(reading.constructSpecializedType(type, subtype.getType()), path);
            }
        }
    }

    private void visitClass(JavaType type, String path) {
        if (!visited.add(type) || type.toCanonical().length() > MAX_TYPE_CHARS) {
            return;
        }
        var deserializer = reading.findContextualValueDeserializer(type, null);
        if (deserializer instanceof AbstractDeserializer) {
            unreadable.add("%s is the abstract type %s: give that a @JsonTypeInfo, or declare a concrete class"
                    .formatted(path, type.getRawClass().getSimpleName()));
        } else if (deserializer instanceof RequiredFieldsDeserializer
                && deserializer.getDelegatee() instanceof BeanDeserializerBase bean) {
            visitBean(type, bean, path);
        } else {
            isExact &= isExactScalar(type.getRawClass());
        }
    }

    private void visitBean(JavaType type, BeanDeserializerBase deserializer, String path) {
        var creator = deserializer.getValueInstantiator();
        var bean = json.beanClass(type.getRawClass());
        var writesFields = bean.isWrittenAsBean();
        var readsFields = (creator.canCreateUsingDefault() || creator.canCreateFromObjectWith())
                && !creator.canCreateUsingDelegate()
                && !creator.canCreateUsingArrayDelegate()
                && (writesFields || !creator.canCreateFromString());
        isExact &= type.isRecordType() && writesFields && readsFields && !bean.isCustomized();
        if (!creator.canInstantiate() && !creator.canCreateFromBigDecimal()) {
            unreadable.add("%s has no constructor that Jackson can call: give one of %s a @JsonCreator"
                    .formatted(path, type.getRawClass().getSimpleName()));
        } else if (readsFields) {
            bean.unread().forEach(field -> unreadable.add(lost(path, field, "read from", "a getter and a setter")));
            if (writesFields) {
                bean.unwritten().forEach(field -> unwritable.add(lost(path, field, "written to", "a getter")));
            }
            deserializer.properties().forEachRemaining(property -> visitProperty(property, path));
        }
    }

    private void visitProperty(SettableBeanProperty property, String owner) {
        var path = owner + "." + property.getName();
        var hasTypeId = property.getAnnotation(JsonTypeInfo.class) != null;
        if (property.isIgnorable() || property.getAnnotation(JsonDeserialize.class) != null) {
            return;
        }
        if (!hasTypeId && isUntyped(property.getType())) {
            untyped.add(path);
        }
        visit(property.getType(), path, hasTypeId);
    }

    private static boolean isUntyped(JavaType type) {
        return type.isJavaLangObject()
                || (type.getContentType() != null && type.getContentType().isJavaLangObject());
    }

    private static String lost(String owner, BeanField field, String direction, String accessors) {
        return "%s.%s is not %s JSON: give it %s, or mark it transient or @JsonIgnore"
                .formatted(owner, field.name(), direction, accessors);
    }

    private boolean isExactScalar(Class<?> type) {
        var samples = type.isEnum()
                ? List.<Object>of(type.getEnumConstants())
                : SAMPLES.stream()
                        .filter(it -> it.getClass() == ClassUtils.resolvePrimitiveIfNecessary(type))
                        .toList();
        return !samples.isEmpty() && samples.stream().allMatch(it -> survives(it, type));
    }

    private boolean survives(Object sample, Class<?> type) {
        try {
            return sample.equals(json.mapper().readValue(json.mapper().writeValueAsString(sample), type));
        } catch (RuntimeException e) { // A deserializer of the application may throw anything.
            return false;
        }
    }
}
