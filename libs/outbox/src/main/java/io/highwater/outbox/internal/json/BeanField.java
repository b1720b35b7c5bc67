package io.highwater.outbox.internal.json;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;

/// A field of an application class that is neither transient nor ignored by Jackson's annotations.
///
/// @param jsonName the JSON property name; null if Jackson does not write the field
/// @param getter the record accessor, Jackson's getter, or a method of the field's name. It may set the field lazily
/// @param isRead whether Jackson sets the field, directly or through a constructor or a builder
record BeanField(
        Field field,
        AnnotatedType type,
        @Nullable String jsonName,
        @Nullable Method getter,
        boolean isRead) {
    /// Returns a thread-safe, caching lookup of the fields of a class.
    static Function<Class<?>, List<BeanField>> byClass(JsonMapper json) {
        var fields = new ConcurrentHashMap<Class<?>, List<BeanField>>();
        return type -> fields.computeIfAbsent(type, key -> of(key, json));
    }

    private static List<BeanField> of(Class<?> type, JsonMapper json) {
        var javaType = json.constructType(type);
        var writing = json.serializationConfig().classIntrospectorInstance();
        var forReading = forReading(javaType, json);
        var written = byJavaName(
                writing.introspectForSerialization(javaType, writing.introspectClassAnnotations(javaType)),
                BeanPropertyDefinition::couldSerialize);
        var read = byJavaName(forReading, it -> it.getMutator() != null);
        var fields = new ArrayList<BeanField>();
        ReflectionUtils.doWithFields(
                type,
                field -> {
                    var property = written.get(field.getName());
                    var isRead = type.isRecord() || read.containsKey(field.getName());
                    var method = ReflectionUtils.findMethod(type, field.getName());
                    if (property != null) {
                        var getter = type.isRecord()
                                ? method
                                : property.hasGetter() ? property.getGetter().getAnnotated() : null;
                        fields.add(new BeanField(field, field.getAnnotatedType(), property.getName(), getter, isRead));
                    } else if (!forReading.getIgnoredPropertyNames().contains(field.getName())
                            && !field.getType().isAnnotationPresent(JsonIgnoreType.class)) {
                        var getter = method == null || method.getReturnType() == void.class ? null : method;
                        fields.add(new BeanField(field, field.getAnnotatedType(), null, getter, isRead));
                    }
                },
                BeanField::holdsState);
        return fields;
    }

    static BeanDescription forReading(JavaType type, JsonMapper json) {
        var introspector = json.deserializationConfig().classIntrospectorInstance();
        return introspector.introspectForDeserialization(type, introspector.introspectClassAnnotations(type));
    }

    /// Returns whether `element` has an annotation with this simple name, from any package.
    static boolean has(AnnotatedElement element, String annotation) {
        return Stream.of(element.getAnnotations())
                .anyMatch(each -> each.annotationType().getSimpleName().equals(annotation));
    }

    /// Returns whether the field has a `@Nullable` of any package, Kotlin's `?`, or the type `Optional`.
    boolean isNullable() {
        return has(type, "Nullable")
                || field.getType() == Optional.class
                || Nullness.forField(field) == Nullness.NULLABLE
                || (getter != null && Nullness.forMethodReturnType(getter) == Nullness.NULLABLE);
    }

    boolean isBehind(Member member) {
        return member.equals(field)
                || member.equals(getter)
                || member.getName().equalsIgnoreCase("get" + field.getName());
    }

    /// Returns whether other classes read the field directly. Otherwise it may only cache a method's result.
    boolean isExposed() {
        return getter != null
                || (!Modifier.isPrivate(field.getModifiers())
                        && Stream.of(field.getDeclaringClass().getDeclaredMethods())
                                .allMatch(it -> it.isSynthetic()
                                        || Modifier.isStatic(it.getModifiers())
                                        || it.getReturnType() == void.class
                                        || ReflectionUtils.isObjectMethod(it)));
    }

    /// Returns whether a Jackson annotation declares that the field need not survive a round trip.
    boolean isDeclaredLossy() {
        return Stream.<AnnotatedElement>concat(Stream.of(field), Stream.ofNullable(getter))
                .anyMatch(member -> member.isAnnotationPresent(JsonSerialize.class)
                        || member.isAnnotationPresent(JsonAnyGetter.class)
                        || (member.isAnnotationPresent(JsonProperty.class)
                                && member.getAnnotation(JsonProperty.class).access() != JsonProperty.Access.AUTO));
    }

    /// Compares the field in both objects without calling a getter.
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

    private static Map<String, BeanPropertyDefinition> byJavaName(
            BeanDescription bean, Predicate<BeanPropertyDefinition> filter) {
        return bean.findProperties().stream()
                .filter(filter)
                .collect(Collectors.toMap(BeanPropertyDefinition::getInternalName, it -> it, (one, other) -> one));
    }
}
