package io.highwater.saga.internal.data;

import io.highwater.outbox.internal.json.Difference;
import java.net.URI;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.util.ClassUtils;
import org.springframework.util.NumberUtils;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.POJONode;

/// Preserves the class of a value in an untyped field, which Jackson would read as a string, a number or a map.
final class TypeHints {
    private static final Set<Class<?>> SCALARS =
            Set.of(Character.class, UUID.class, Currency.class, Locale.class, URI.class, Date.class, byte[].class);

    private TypeHints() {}

    /// Returns the class names for [ExactData#types].
    static Map<String, String> of(List<Difference> differences) {
        var types = new HashMap<String, String>();
        for (var difference : differences) {
            var given = difference.given();
            var copy = difference.copy();
            if (given != null && (copy instanceof String || copy instanceof Number || copy instanceof Map<?, ?>)) {
                var type = given instanceof Enum<?> constant ? constant.getDeclaringClass() : given.getClass();
                if (isValue(type) && !type.isInstance(copy)) {
                    types.put(difference.at().toString(), type.getName());
                }
            }
        }
        return types;
    }

    /// Loads a hinted class. Returns empty if it does not exist or is not allowed.
    ///
    /// @param dataType provides the application's class loader, which threads of the common pool may lack
    static Optional<Class<?>> resolve(String className, Class<?> dataType) {
        try {
            return Optional.<Class<?>>of(ClassUtils.forName(className, dataType.getClassLoader()))
                    .filter(TypeHints::isValue);
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /// Replaces a node of the tree with a decoded value, which Jackson then uses unchanged.
    static void replace(JsonNode tree, JsonPointer at, Object value) {
        JsonNode node = value instanceof Number ? JsonMapper.shared().valueToTree(value) : new POJONode(value);
        if (tree.at(at.head()) instanceof ArrayNode array) {
            array.set(at.last().getMatchingIndex(), node);
        } else {
            tree.withObject(at.head()).set(at.last().getMatchingProperty(), node);
        }
    }

    /// Whether a hint may name this class. A stored name must not make Jackson instantiate arbitrary classes.
    private static boolean isValue(Class<?> type) {
        return type.isEnum()
                || type.isRecord()
                || type.getPackageName().equals("java.time")
                || NumberUtils.STANDARD_NUMBER_TYPES.contains(type)
                || SCALARS.contains(type);
    }
}
