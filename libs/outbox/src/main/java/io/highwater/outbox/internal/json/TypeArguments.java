package io.highwater.outbox.internal.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.highwater.contracts.MessageType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/// Infers the type arguments of a generic object from its values, such as `Changed<Address>`. They are erased from its
/// class, but the listener that reads it declares them.
final class TypeArguments {
    private final StrictJson json;
    private final TypeFactory types;

    /// The generic objects that were visited. One that is still being visited, in a cycle, counts as unknown.
    private final IdentityHashMap<Object, JavaType> visited = new IdentityHashMap<>(2);

    TypeArguments(StrictJson json) {
        this.json = json;
        this.types = json.mapper().getTypeFactory();
    }

    /// Returns the type, with `Object` for an argument whose values are absent or have different classes.
    JavaType typeOf(@Nullable Object value) {
        return switch (value) {
            case null -> TypeFactory.unknownType();
            case Object message
            when message.getClass().getTypeParameters().length == 0
                    && message.getClass().isAnnotationPresent(MessageType.class) ->
                types.constructType(message.getClass());
            case Set<?> set -> types.constructCollectionType(Set.class, commonTypeOf(set));
            case Collection<?> list -> types.constructCollectionType(List.class, commonTypeOf(list));
            case Map<?, ?> map ->
                types.constructMapType(Map.class, commonTypeOf(map.keySet()), commonTypeOf(map.values()));
            case Optional<?> optional -> types.constructParametricType(Optional.class, typeOf(optional.orElse(null)));
            case Enum<?> constant -> types.constructType(constant.getDeclaringClass());
            default ->
                value.getClass().getTypeParameters().length == 0
                        ? types.constructType(value.getClass())
                        : typeOfGeneric(value);
        };
    }

    private JavaType typeOfGeneric(Object value) {
        var known = visited.putIfAbsent(value, TypeFactory.unknownType());
        if (known != null) {
            return known;
        }
        var type = infer(value);
        visited.put(value, type);
        return type;
    }

    private JavaType infer(Object value) {
        var candidates = new LinkedMultiValueMap<Type, JavaType>();
        for (var field : json.beanClass(value.getClass()).fields()) {
            bind(field.field().getGenericType(), typeOf(field.valueIn(value)), candidates);
        }
        bindInherited(value.getClass(), candidates);
        return types.constructParametricType(
                value.getClass(),
                Stream.of(value.getClass().getTypeParameters())
                        .map(parameter -> commonType(candidates.getOrDefault(parameter, List.of()).stream()))
                        .toArray(JavaType[]::new));
    }

    /// Passes what is known about the type parameters of each superclass on to its subclass.
    private static void bindInherited(Class<?> type, MultiValueMap<Type, JavaType> candidates) {
        if (type.getGenericSuperclass() instanceof ParameterizedType superclass) {
            bindInherited(type.getSuperclass(), candidates);
            var parameters = type.getSuperclass().getTypeParameters();
            for (var i = 0; i < parameters.length; i++) {
                for (var actual : candidates.getOrDefault(parameters[i], List.of())) {
                    bind(superclass.getActualTypeArguments()[i], actual, candidates);
                }
            }
        }
    }

    private static void bind(Type declared, JavaType actual, MultiValueMap<Type, JavaType> candidates) {
        if (declared instanceof ParameterizedType generic) {
            var arguments = generic.getActualTypeArguments();
            for (var i = 0; i < arguments.length; i++) {
                bind(arguments[i], actual.containedTypeOrUnknown(i), candidates);
            }
        } else if (declared instanceof WildcardType wildcard) {
            bind(wildcard.getUpperBounds()[0], actual, candidates);
        } else {
            candidates.add(declared, actual);
        }
    }

    private JavaType commonTypeOf(Collection<?> values) {
        return commonType(values.stream().map(this::typeOf));
    }

    private JavaType commonType(Stream<JavaType> candidates) {
        var known = candidates
                .filter(type -> !type.isJavaLangObject())
                .distinct()
                .map(this::polymorphicBaseOf)
                .distinct()
                .toList();
        return known.size() == 1 ? known.getFirst() : TypeFactory.unknownType();
    }

    private JavaType polymorphicBaseOf(JavaType type) {
        var typeInfo = MergedAnnotations.from(type.getRawClass(), SearchStrategy.TYPE_HIERARCHY)
                .get(JsonTypeInfo.class);
        return typeInfo.getSource() instanceof Class<?> base ? type.findSuperType(base) : type;
    }
}
