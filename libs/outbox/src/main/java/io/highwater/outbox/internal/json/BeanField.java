package io.highwater.outbox.internal.json;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;

/// A field of an application's class that is neither transient nor ignored by Jackson's annotations.
///
/// @param jsonName null when Jackson does not write it
/// @param getter   Jackson's, or else the method with the field's name. It may fill the field on demand
record BeanField(
        Field field, @Nullable String jsonName, @Nullable Method getter) {
    static List<BeanField> of(Class<?> type, JsonMapper json) {
        var written = writtenProperties(json.constructType(type), json.serializationConfig());
        var ignored = ignoredNames(json.constructType(type), json.deserializationConfig());
        var fields = new ArrayList<BeanField>();
        ReflectionUtils.doWithFields(
                type,
                field -> {
                    var property = written.get(field.getName());
                    if (property != null) {
                        fields.add(new BeanField(
                                field,
                                property.getName(),
                                property.hasGetter() ? property.getGetter().getAnnotated() : null));
                    } else if (!ignored.contains(field.getName())
                            && !field.getType().isAnnotationPresent(JsonIgnoreType.class)) {
                        var method = ReflectionUtils.findMethod(type, field.getName());
                        fields.add(new BeanField(
                                field, null, method == null || method.getReturnType() == void.class ? null : method));
                    }
                },
                BeanField::holdsState);
        return fields;
    }

    /// Whether other classes read it as it is. Otherwise it may be the cache of a method.
    boolean isExposed() {
        return getter != null
                || (!Modifier.isPrivate(field.getModifiers())
                        && Stream.of(field.getDeclaringClass().getDeclaredMethods())
                                .allMatch(it -> it.isSynthetic()
                                        || Modifier.isStatic(it.getModifiers())
                                        || it.getReturnType() == void.class
                                        || ReflectionUtils.isObjectMethod(it)));
    }

    /// Whether an annotation asks for less than a round trip.
    boolean isDeclaredLossy() {
        return Stream.<AnnotatedElement>concat(Stream.of(field), Stream.ofNullable(getter))
                .anyMatch(member -> member.isAnnotationPresent(JsonSerialize.class)
                        || member.isAnnotationPresent(JsonAnyGetter.class)
                        || (member.isAnnotationPresent(JsonProperty.class)
                                && member.getAnnotation(JsonProperty.class).access() != JsonProperty.Access.AUTO));
    }

    /// Calls no getter.
    boolean isEqualIn(Object one, Object other) {
        return Objects.equals(ReflectionUtils.getField(field, one), ReflectionUtils.getField(field, other));
    }

    @Nullable
    Object valueIn(Object owner) {
        return getter != null && getter.trySetAccessible()
                ? ReflectionUtils.invokeMethod(getter, owner)
                : ReflectionUtils.getField(field, owner);
    }

    private static boolean holdsState(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && !field.isSynthetic()
                && field.trySetAccessible();
    }

    /// By their names in Java.
    private static Map<String, BeanPropertyDefinition> writtenProperties(JavaType type, SerializationConfig config) {
        var introspector = config.classIntrospectorInstance();
        var annotations = introspector.introspectClassAnnotations(type);
        return introspector.introspectForSerialization(type, annotations).findProperties().stream()
                .filter(BeanPropertyDefinition::couldSerialize)
                .collect(Collectors.toMap(BeanPropertyDefinition::getInternalName, it -> it, (one, other) -> one));
    }

    private static Set<String> ignoredNames(JavaType type, DeserializationConfig config) {
        var introspector = config.classIntrospectorInstance();
        var bean = introspector.introspectForDeserialization(type, introspector.introspectClassAnnotations(type));
        bean.findProperties(); // collects the ignored ones, too
        return bean.getIgnoredPropertyNames();
    }
}
