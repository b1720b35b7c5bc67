package io.highwater.outbox.internal.json;

import java.net.URL;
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
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares an object with its JSON round-trip copy, field by field. Many classes have no `equals`, and `equals` does
/// not identify the field that differs.
///
/// Thread-safety: any thread.
public final class RoundTrip {
    private final JsonMapper json;
    private final Function<Class<?>, List<BeanField>> fields;

    /// @param json the mapper that wrote the objects
    public RoundTrip(JsonMapper json) {
        this.json = json;
        this.fields = BeanField.byClass(json);
    }

    /// Returns the differences, with losses first.
    public List<Difference> differences(Object given, Object copy) {
        var comparison = new Comparison(given, copy);
        comparison.values(new Place(given.getClass().getSimpleName(), JsonPointer.empty()), given, copy);
        comparison.found.sort(Comparator.comparing(difference -> !difference.isLoss()));
        return comparison.found;
    }

    static boolean isBean(Object value) {
        var loader = value.getClass().getClassLoader();
        return loader != null
                && !loader.equals(ClassLoader.getPlatformClassLoader())
                && !(value instanceof Enum<?> || value instanceof JsonNode);
    }

    private static boolean hasComparator(Collection<?> elements) {
        return elements instanceof SortedSet<?> sorted && sorted.comparator() != null;
    }

    private static boolean hasEquals(Object value) {
        return ClassUtils.getMethod(value.getClass(), "equals", Object.class).getDeclaringClass() != Object.class;
    }

    /// Uses `toString`, which can hide a difference, only if `equals` is not overridden or does a DNS lookup.
    private static boolean isSameScalar(Object given, Object copy) {
        if (given.getClass() != copy.getClass()
                || given.getClass().isArray()
                || (hasEquals(given) && !(given instanceof URL))) {
            return Objects.deepEquals(given, copy);
        }
        return given.toString().equals(copy.toString())
                && !(given instanceof Pattern one && copy instanceof Pattern other && one.flags() != other.flags());
    }

    private record Place(String field, JsonPointer at) {
        Place element(int index) {
            return new Place(field + "[" + index + "]", at.appendIndex(index));
        }

        Place entry(String key) {
            return new Place(field + "[" + key + "]", at.appendProperty(key));
        }

        Place member(BeanField member) {
            var name = member.jsonName();
            return new Place(field + "." + member.field().getName(), name == null ? at : at.appendProperty(name));
        }
    }

    /// The state of one comparison.
    private final class Comparison {
        private final List<Difference> found = new ArrayList<>();
        private final Set<Object> visitedCopies = Collections.newSetFromMap(new IdentityHashMap<>());
        private final SingletonSupplier<JsonNode> givenJson;
        private final SingletonSupplier<JsonNode> copyJson;

        Comparison(Object given, Object copy) {
            givenJson = SingletonSupplier.of(() -> JsonValues.parse(json.writeValueAsString(given)));
            copyJson = SingletonSupplier.of(() -> JsonValues.parse(json.writeValueAsString(copy)));
        }

        void values(Place place, @Nullable Object given, @Nullable Object copy) {
            if (given == null || copy == null) {
                if (given != null || copy != null) {
                    report(place, given, copy, false);
                }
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
            } else if (isBean(given)) {
                beans(place, given, copy);
            } else if (!isSameScalar(given, copy)) {
                report(place, given, copy, false);
            }
        }

        private void elements(Place place, Collection<?> given, Collection<?> copy) {
            if (hasComparator(given) != hasComparator(copy) || (given instanceof Set<?> && !(copy instanceof Set<?>))) {
                found.add(new Difference(place.field, place.at, given, copy, false));
            }
            if (given.size() != copy.size()) {
                report(place, given, copy, false);
                return;
            }
            var copies = (copy instanceof Set<?> && !(copy instanceof SequencedSet<?>) ? inOrderOf(given, copy) : copy)
                    .iterator();
            int index = 0;
            for (var element : given) {
                values(place.element(index++), element, copies.next());
            }
        }

        private Collection<?> inOrderOf(Collection<?> given, Collection<?> copy) {
            var ranks = new HashMap<String, Integer>();
            given.forEach(element -> ranks.putIfAbsent(json.writeValueAsString(element), ranks.size()));
            return copy.stream()
                    .sorted(Comparator.comparing(element -> ranks.getOrDefault(json.writeValueAsString(element), -1)))
                    .toList();
        }

        private void entries(Place place, Map<?, ?> given, Map<?, ?> copy) {
            if (hasComparator(given.keySet()) != hasComparator(copy.keySet())) {
                found.add(new Difference(place.field, place.at, given, copy, false));
            }
            if (new HashSet<>(given.keySet()).equals(new HashSet<>(copy.keySet()))) {
                given.forEach((key, value) -> values(place.entry(String.valueOf(key)), value, copy.get(key)));
            } else {
                report(new Place(place.field + ".keySet()", place.at), given, copy, false);
            }
        }

        private void beans(Place place, Object given, Object copy) {
            if (given.getClass() != copy.getClass()) {
                report(
                        place,
                        given,
                        copy,
                        copy.getClass().isInstance(given) && !given.getClass().isAnonymousClass());
            } else if (visitedCopies.add(copy)) {
                fields.apply(given.getClass()).forEach(field -> member(place.member(field), field, given, copy));
            }
        }

        private void member(Place place, BeanField field, Object owner, Object ownerCopy) {
            int before = found.size();
            if (field.jsonName() != null) {
                values(place, field.valueIn(owner), field.valueIn(ownerCopy));
            } else if (!field.isEqualIn(owner, ownerCopy)) {
                unwritten(place, field, owner, ownerCopy);
            }
            if (found.size() > before && field.isDeclaredLossy()) {
                found.subList(before, found.size()).replaceAll(Difference::tolerated);
            }
        }

        /// Compares an unserialized field, which may be a cache, a lock or written under another name. Its
        /// class determines whether a difference is a loss.
        private void unwritten(Place place, BeanField field, Object owner, Object ownerCopy) {
            var given = field.valueIn(owner);
            var copy = field.valueIn(ownerCopy);
            int before = found.size();
            values(place, given, copy);
            if (found.size() > before) {
                found.subList(before, found.size()).clear();
                var isState = given == null || copy == null || hasEquals(given);
                report(
                        place,
                        given,
                        copy,
                        isState && (hasEquals(owner) ? !owner.equals(ownerCopy) : field.isExposed()));
            }
        }

        /// @param isLoss whether the difference is a loss even if both values produce the same JSON
        private void report(Place place, @Nullable Object given, @Nullable Object copy, boolean isLoss) {
            var before = JsonValues.of(givenJson.obtain().at(place.at)).byField();
            var sameJson =
                    before.equals(JsonValues.of(copyJson.obtain().at(place.at)).byField());
            found.add(new Difference(place.field, place.at, given, copy, given != null && (isLoss || !sameJson)));
        }
    }
}
