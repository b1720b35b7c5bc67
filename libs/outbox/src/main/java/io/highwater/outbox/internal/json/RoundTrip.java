package io.highwater.outbox.internal.json;

import java.net.URL;
import java.time.Duration;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/// Compares an object with its copy from JSON, field by field. Many classes have no `equals`, and `equals` does not
/// name the field that differs.
final class RoundTrip {
    private final StrictJson json;
    private final boolean comparesComparators;
    private final List<Difference> found = new ArrayList<>();
    private final Set<Object> visitedCopies = Collections.newSetFromMap(new IdentityHashMap<>());

    private RoundTrip(StrictJson json, boolean comparesComparators) {
        this.json = json;
        this.comparesComparators = comparesComparators;
    }

    /// @param comparesComparators whether a lost comparator counts even if the elements keep their order
    static List<Difference> differences(Object given, Object copy, StrictJson json, boolean comparesComparators) {
        var trip = new RoundTrip(json, comparesComparators);
        trip.values(new Place(null, given.getClass().getSimpleName(), null), given, copy);
        return trip.found;
    }

    static boolean hasComparator(@Nullable Object value) {
        return (value instanceof SortedSet<?> set && set.comparator() != null)
                || (value instanceof SortedMap<?, ?> map && map.comparator() != null);
    }

    /// A step from `parent` to a value. Its path is built only for a difference.
    ///
    /// @param step an index, a field, or the text of a map's key
    /// @param jsonName the step in the JSON; null if it has none
    private record Place(
            @Nullable Place parent, Object step, @Nullable Object jsonName) {
        /// Masks the keys of maps, which may be personal data.
        String field() {
            if (parent == null) {
                return step.toString();
            }
            return parent.field()
                    + switch (step) {
                        case BeanField field -> "." + field.name();
                        case Integer index -> "[" + index + "]";
                        default -> ".*";
                    };
        }

        JsonPointer at() {
            var above = parent == null ? JsonPointer.empty() : parent.at();
            return jsonName == null ? above : above.appendProperty(jsonName.toString());
        }
    }

    private void values(Place place, @Nullable Object given, @Nullable Object copy) {
        if (given == null || copy == null) {
            reportUnless(given == null && copy == null, place, given, copy);
        } else if (given instanceof Optional<?> one && copy instanceof Optional<?> other) {
            values(place, one.orElse(null), other.orElse(null));
        } else if (given instanceof AtomicReference<?> one && copy instanceof AtomicReference<?> other) {
            values(place, one.get(), other.get());
        } else if (given instanceof Object[] one && copy instanceof Object[] other) {
            elements(place, Arrays.asList(one), Arrays.asList(other));
        } else if (given instanceof Collection<?> one && copy instanceof Collection<?> other) {
            elements(place, one, other);
        } else if (given instanceof Map<?, ?> one && copy instanceof Map<?, ?> other) {
            entries(place, one, other);
        } else if (given.getClass() == copy.getClass() && hasFields(given)) {
            fields(place, given, copy);
        } else {
            reportUnless(isSameScalar(given, copy), place, given, copy);
        }
    }

    private void elements(Place place, Collection<?> given, Collection<?> copy) {
        var isAlike = given.size() == copy.size()
                && (copy instanceof Set<?> || !(given instanceof Set<?>))
                && keepsComparator(given, copy);
        if (reportUnless(isAlike, place, given, copy)) {
            var isOrdered = !(copy instanceof Set<?>) || copy instanceof SortedSet<?>;
            var copies = (isOrdered ? copy : inOrderOf(given, copy)).iterator();
            var index = 0;
            for (var element : given) {
                values(new Place(place, index, index++), element, copies.next());
            }
        }
    }

    private Collection<?> inOrderOf(Collection<?> given, Collection<?> copy) {
        var ranks = new HashMap<String, Integer>();
        given.forEach(element -> ranks.putIfAbsent(json.mapper().writeValueAsString(element), ranks.size()));
        var ranked = new IdentityHashMap<Object, Integer>();
        copy.forEach(it -> ranked.put(it, ranks.getOrDefault(json.mapper().writeValueAsString(it), -1)));
        return copy.stream().sorted(Comparator.comparing(ranked::get)).toList();
    }

    private void entries(Place place, Map<?, ?> given, Map<?, ?> copy) {
        var isAlike = new HashSet<>(given.keySet()).equals(new HashSet<>(copy.keySet()));
        if (reportUnless(isAlike && keepsComparator(given, copy), place, given, copy)) {
            given.forEach((key, value) -> values(new Place(place, "", key), value, copy.get(key)));
        }
    }

    private boolean keepsComparator(Object given, Object copy) {
        var matters = comparesComparators || copy instanceof SortedSet<?> || copy instanceof SortedMap<?, ?>;
        return !matters || !hasComparator(given) || hasComparator(copy);
    }

    private void fields(Place place, Object given, Object copy) {
        if (visitedCopies.add(copy)) {
            for (var field : json.beanClass(given.getClass()).fields()) {
                values(new Place(place, field, field.writtenAs()), field.valueIn(given), field.valueIn(copy));
            }
        }
    }

    /// A class with its own serializer or `@JsonValue` knows best which of its fields count, if it has an `equals`.
    private boolean hasFields(Object value) {
        var loader = value.getClass().getClassLoader();
        return loader != null
                && !loader.equals(ClassLoader.getPlatformClassLoader())
                && !(value instanceof Enum<?> || value instanceof JsonNode)
                && (value instanceof Record
                        || !hasEquals(value)
                        || json.beanClass(value.getClass()).isWrittenAsBean());
    }

    private boolean isSameScalar(Object given, Object copy) {
        if (given instanceof JsonNode && copy instanceof JsonNode) {
            return true; // A node's class is only Jackson's choice for the same JSON.
        }
        if (json.convertsTimes()
                && given instanceof Temporal one
                && copy instanceof Temporal other
                && one.isSupported(ChronoField.OFFSET_SECONDS)
                && other.isSupported(ChronoField.OFFSET_SECONDS)) {
            return Duration.between(one, other).isZero();
        }
        if (given.getClass() != copy.getClass()
                || given.getClass().isArray()
                || (hasEquals(given) && !(given instanceof URL))) { // The `equals` of a URL does a DNS lookup.
            return Objects.deepEquals(given, copy);
        }
        return given.toString().equals(copy.toString())
                && !(given instanceof Pattern one && copy instanceof Pattern other && one.flags() != other.flags());
    }

    private static boolean hasEquals(Object value) {
        var equals = ReflectionUtils.findMethod(value.getClass(), "equals", Object.class);
        return equals != null && equals.getDeclaringClass() != Object.class;
    }

    private boolean reportUnless(boolean isSame, Place place, @Nullable Object given, @Nullable Object copy) {
        if (!isSame) {
            found.add(new Difference(place.field(), place.at(), given, copy));
        }
        return isSame;
    }
}
