package io.highwater.saga.engine;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The message types that end an [Exchange] or a [Wait], with their failure reasons and data updates.
///
/// @param success the success type; null for a wait that ends only by time
record ReplyTypes<D>(
        @Nullable Class<?> success,
        Map<Class<?>, Function<Object, Failure>> refusals,
        Map<Class<?>, BiFunction<D, Object, D>> updates) {
    static <D> ReplyTypes<D> of(@Nullable Class<?> success) {
        return new ReplyTypes<>(success, Map.of(), Map.of());
    }

    static boolean overlap(Class<?> one, Class<?> other) {
        return one.isAssignableFrom(other) || other.isAssignableFrom(one);
    }

    <R> ReplyTypes<D> withRefusal(Class<R> type, Function<R, Failure> reason) {
        var more = new LinkedHashMap<>(refusals);
        more.put(type, reply -> reason.apply(type.cast(reply)));
        var replies = new ReplyTypes<>(success, more, updates);
        replies.requireDistinctMeanings();
        return replies;
    }

    <R> ReplyTypes<D> withUpdate(Class<R> type, BiFunction<D, R, D> update) {
        if (types().stream().noneMatch(known -> overlap(known, type))) {
            throw new IllegalArgumentException(
                    "%s is neither the success nor a refusal that was named before".formatted(type.getSimpleName()));
        }
        var more = new LinkedHashMap<>(updates);
        if (more.put(type, (data, reply) -> update.apply(data, type.cast(reply))) != null) {
            throw new IllegalArgumentException("%s changes the data twice".formatted(type.getSimpleName()));
        }
        return new ReplyTypes<>(success, refusals, more);
    }

    void requireDistinctMeanings() {
        if (success != null && refusals.keySet().stream().anyMatch(success::isAssignableFrom)) {
            throw new IllegalArgumentException(
                    "%s cannot be both the success and a refusal".formatted(success.getSimpleName()));
        }
    }

    /// Returns the success type, followed by the refusal types.
    Set<Class<?>> types() {
        var types = new LinkedHashSet<Class<?>>();
        if (success != null) {
            types.add(success);
        }
        types.addAll(refusals.keySet());
        return types;
    }

    boolean takes(Object reply) {
        return (success != null && success.isInstance(reply)) || isRefusal(reply);
    }

    boolean isRefusal(Object reply) {
        return refusals.keySet().stream().anyMatch(type -> type.isInstance(reply));
    }

    /// Returns a refusal's reason. Never returns [Failure#NONE], which would end a compensated saga as completed.
    Failure reasonOf(Object reply) {
        return refusals.entrySet().stream()
                .filter(refusal -> refusal.getKey().isInstance(reply))
                .findFirst()
                .map(refusal -> refusal.getValue().apply(reply))
                .filter(failure -> !failure.isNone())
                .orElse(new Failure(Failure.REFUSED, ""));
    }

    boolean successChangesData() {
        return updates.keySet().stream().anyMatch(type -> success != null && overlap(success, type));
    }

    boolean changesData(Object reply) {
        return updates.keySet().stream().anyMatch(type -> type.isInstance(reply));
    }

    D dataAfter(D before, Object reply) {
        var data = before;
        for (var update : updates.entrySet()) {
            if (update.getKey().isInstance(reply)) {
                data = Objects.requireNonNull(update.getValue().apply(data, reply), "a saga's data must not be null");
            }
        }
        return data;
    }
}
