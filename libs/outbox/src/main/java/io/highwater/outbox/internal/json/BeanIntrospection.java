package io.highwater.outbox.internal.json;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.Writer;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.Nullness;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/// Matches the fields of a class with the properties that Jackson's introspection finds for writing and reading.
final class BeanIntrospection {
    private final Class<?> type;
    private final JsonMapper json;
    private final BeanDescription writing;
    private final BeanDescription reading;
    private final Set<String> ignored = new HashSet<>();
    private final List<BeanPropertyDefinition> written;
    private final List<BeanPropertyDefinition> read;
    private final List<Field> allFields = new ArrayList<>();

    private BeanIntrospection(Class<?> type, JsonMapper json) {
        this.type = type;
        this.json = json;
        var javaType = json.constructType(type);
        var config = json.deserializationConfig();
        var forWriting = json.serializationConfig().classIntrospectorInstance();
        var forReading = config.classIntrospectorInstance();
        var annotated = forReading.introspectClassAnnotations(javaType);
        var own = forReading.introspectForDeserialization(javaType, annotated);
        var builder = config.getAnnotationIntrospector().findPOJOBuilder(config, annotated);
        writing = forWriting.introspectForSerialization(javaType, forWriting.introspectClassAnnotations(javaType));
        reading = builder == null
                ? own
                : forReading.introspectForDeserializationWithBuilder(json.constructType(builder), own);
        written = writing.findProperties().stream()
                .filter(BeanPropertyDefinition::couldSerialize)
                .toList();
        own.findProperties(); // Jackson collects the ignored names only with the properties.
        ignored.addAll(own.getIgnoredPropertyNames());
        Optional.ofNullable(config.getDefaultPropertyIgnorals(type, annotated))
                .ifPresent(names -> ignored.addAll(names.getIgnored()));
        read = reading.findProperties().stream()
                .filter(it -> it.getMutator() != null && !ignored.contains(it.getName()) && !isBackReference(it))
                .toList();
        ReflectionUtils.doWithFields(
                type, allFields::add, it -> !Modifier.isStatic(it.getModifiers()) && it.trySetAccessible());
    }

    static BeanClass of(Class<?> type, JsonMapper json) {
        return new BeanIntrospection(type, json).describe();
    }

    private BeanClass describe() {
        var fields =
                allFields.stream().filter(this::holdsState).map(this::describe).toList();
        // An accessor with another name than any field may stand for each field that has none.
        var mayReadAny =
                reading.findAnySetterAccessor() != null || read.stream().anyMatch(this::lacksField);
        var readNames = read.stream().map(BeanPropertyDefinition::getName).toList();
        var mayWriteAny = writing.findAnyGetter() != null
                || written.stream().anyMatch(it -> lacksField(it) && readNames.contains(it.getName()));
        var withoutSetter =
                fields.stream().filter(it -> !it.isRead() && !it.isOneWay()).toList();
        var withoutGetter = fields.stream()
                .filter(it -> it.writtenAs() == null && !it.isOneWay())
                .toList();
        return new BeanClass(
                fields,
                read.stream()
                        .filter(it -> !it.getMutator().hasAnnotation(JsonUnwrapped.class))
                        .map(it -> describe(it, withoutSetter))
                        .toList(),
                mayReadAny ? List.of() : withoutSetter,
                mayWriteAny ? List.of() : withoutGetter,
                isWrittenAsBean(),
                isAnnotated(writing.getClassInfo())
                        || written.stream().anyMatch(it -> isAnnotated(it.getAccessor()) || omitsNull(it))
                        || read.stream().anyMatch(it -> isAnnotated(it.getMutator())));
    }

    private boolean isWrittenAsBean() {
        try (var generator = json.createGenerator(Writer.nullWriter())) {
            var context = (SerializationContext) generator.objectWriteContext();
            return context.findValueSerializer(type) instanceof BeanSerializerBase;
        }
    }

    /// Generated fields have a dollar sign in their name, such as those behind Kotlin's delegated properties.
    private boolean holdsState(Field field) {
        var property = find(written, field).or(() -> find(read, field));
        return !Modifier.isTransient(field.getModifiers())
                && !field.getName().contains("$")
                && !field.getType().isAnnotationPresent(JsonIgnoreType.class)
                && !field.isAnnotationPresent(JacksonInject.class)
                && find(reading.findProperties(), field)
                        .filter(BeanIntrospection::isBackReference)
                        .isEmpty()
                && (isOneWay(field) || !isIgnored(field, property));
    }

    private boolean isIgnored(Field field, Optional<BeanPropertyDefinition> property) {
        var included = json.deserializationConfig().getDefaultPropertyInclusions(type, writing.getClassInfo());
        var name = property.map(BeanPropertyDefinition::getName).orElse(field.getName());
        return (included != null
                        && included.getIncluded() != null
                        && !included.getIncluded().contains(name))
                || ignored.contains(name)
                || (property.isEmpty() && hasIgnoreMarker(field))
                || (property.isEmpty() && ignored.stream().anyMatch(it -> isNamed(field, it)));
    }

    /// Jackson does not list the ignored name of a field that it cannot see anyway.
    private boolean hasIgnoreMarker(Field field) {
        var config = json.serializationConfig();
        return StreamSupport.stream(writing.getClassInfo().fields().spliterator(), false)
                .anyMatch(it -> it.getAnnotated().equals(field)
                        && config.getAnnotationIntrospector().hasIgnoreMarker(config, it));
    }

    private static boolean isBackReference(BeanPropertyDefinition property) {
        return property.findReferenceType() != null
                && property.findReferenceType().isBackReference();
    }

    private boolean isOneWay(Field field) {
        return Stream.concat(
                        Stream.ofNullable(field.getAnnotation(JsonProperty.class)),
                        find(written, field).map(it -> it.getAccessor().getAnnotation(JsonProperty.class)).stream())
                .anyMatch(it -> it.access() == Access.READ_ONLY || it.access() == Access.WRITE_ONLY);
    }

    private BeanField describe(Field field) {
        var property = find(written, field);
        var getter = property.map(BeanIntrospection::getterOf).orElse(null);
        return new BeanField(
                field,
                getter,
                property.map(BeanPropertyDefinition::getName).orElse(null),
                find(read, field).isPresent(),
                isOneWay(field),
                NullRule.of(field, getter));
    }

    /// @param withoutSetter the fields that may hold the value of a property without a field or getter of its name
    private BeanProperty describe(BeanPropertyDefinition property, List<BeanField> withoutSetter) {
        var asWritten = written.stream()
                .filter(it -> it.getInternalName().equals(property.getInternalName()))
                .findFirst();
        var field = fieldOf(property).orElse(null);
        var getter = asWritten.map(BeanIntrospection::getterOf).orElse(null);
        var aliases =
                property.findAliases().stream().map(PropertyName::getSimpleName).toList();
        var isPrimitive = property.getRawPrimaryType().isPrimitive();
        var isOmitted = asWritten
                .filter(isPrimitive ? this::omitsZero : this::omitsNull)
                .isPresent();
        var ofGetter = getter != null && NullRule.isNullable(getter) ? Nullness.NULLABLE : Nullness.UNSPECIFIED;
        var nullness = field != null ? NullRule.of(field, getter).nullness() : ofGetter;
        var values = field != null || getter != null
                ? Stream.<Function<Object, @Nullable Object>>of(owner -> BeanField.valueIn(owner, field, getter))
                : withoutSetter.stream()
                        .filter(it -> it.nulls().nullness() != Nullness.NULLABLE)
                        .<Function<Object, @Nullable Object>>map(it -> it::valueIn);
        return new BeanProperty(
                property.getName(),
                aliases,
                isPrimitive,
                nullness,
                isOmitted
                        || nullness == Nullness.NULLABLE
                        || (!isPrimitive && !aliases.isEmpty())
                        || (field != null && isOneWay(field))
                        // Kotlin itself refuses a missing argument, unless the parameter has a default.
                        || (property.hasConstructorParameter() && KotlinDetector.isKotlinType(type)),
                isOmitted,
                values.toList());
    }

    private boolean omitsNull(BeanPropertyDefinition property) {
        return !Set.of(Include.ALWAYS, Include.USE_DEFAULTS).contains(inclusionOf(property));
    }

    private boolean omitsZero(BeanPropertyDefinition property) {
        return inclusionOf(property) == Include.NON_DEFAULT;
    }

    private Include inclusionOf(BeanPropertyDefinition property) {
        var config = json.serializationConfig();
        var ofClass = writing.findPropertyInclusion(config.getDefaultPropertyInclusion(type));
        return config.getDefaultInclusion(type, property.getRawPrimaryType(), ofClass)
                .withOverrides(property.findInclusion())
                .getValueInclusion();
    }

    private boolean lacksField(BeanPropertyDefinition property) {
        return fieldOf(property).isEmpty();
    }

    private Optional<Field> fieldOf(BeanPropertyDefinition property) {
        return allFields.stream().filter(it -> isBehind(it, property)).findFirst();
    }

    private Optional<BeanPropertyDefinition> find(List<BeanPropertyDefinition> properties, Field field) {
        return properties.stream()
                .filter(it -> fieldOf(it).filter(field::equals).isPresent())
                .findFirst();
    }

    private boolean isBehind(Field field, BeanPropertyDefinition property) {
        var name = property.getInternalName();
        return allFields.stream().anyMatch(it -> it.getName().equals(name))
                ? field.getName().equals(name)
                : isNamed(field, name);
    }

    /// Jackson derives `active` from `isActive()`, and `url` from `getURL()`.
    private static boolean isNamed(Field field, String property) {
        return field.getName().equalsIgnoreCase(property) || field.getName().equalsIgnoreCase("is" + property);
    }

    private static @Nullable Method getterOf(BeanPropertyDefinition property) {
        return property.hasGetter() && property.getGetter().getAnnotated().trySetAccessible()
                ? property.getGetter().getAnnotated()
                : null;
    }

    private static boolean isAnnotated(Annotated element) {
        return element.annotations().anyMatch(it -> it.annotationType().isAnnotationPresent(JacksonAnnotation.class));
    }
}
