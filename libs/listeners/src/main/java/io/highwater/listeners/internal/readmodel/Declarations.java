package io.highwater.listeners.internal.readmodel;

import io.highwater.outbox.schema.SetupException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;

/// Finds the read models among the typed listeners, and refuses a declaration that a replay could not honour.
///
/// Thread-safety: any thread.
public final class Declarations {
    private final ReadModel.Context context;
    private final UnaryOperator<String> placeholders;
    private final Map<String, ReadModel> models = new ConcurrentSkipListMap<>();
    private final Map<String, String> undeclared = new HashMap<>();
    private final Map<ResetMethod, Set<String>> groupsOf = new LinkedHashMap<>();

    /// One typed listener.
    ///
    /// @param topics empty if it has a pattern or assigned partitions
    /// @param isFenced whether each of its handlers runs in the transaction of an inbox row
    /// @param connection the addresses and credentials of its cluster
    public record Listener(
            String name,
            Object bean,
            String group,
            List<String> topics,
            boolean isFenced,
            Map<String, Object> connection) {}

    public Declarations(ReadModel.Context context, UnaryOperator<String> placeholders) {
        this.context = context;
        this.placeholders = placeholders;
    }

    /// Returns the listener's read model, or empty if it declares none.
    ///
    /// @throws SetupException if it cannot be replayed, or if only a part of its group is declared
    public synchronized Optional<ReadModel> add(Listener listener) {
        var group = listener.group();
        var methods = ResetMethod.of(listener.bean(), placeholders);
        methods.forEach(method -> groupsOf.computeIfAbsent(method, _ -> new TreeSet<>()));
        var own = methods.stream()
                .filter(method -> method.groupId().isEmpty() || method.groupId().equals(group))
                .toList();
        if (own.isEmpty()) {
            undeclared.put(group, listener.name());
        } else {
            own.forEach(method -> claim(method, group));
            requireReplayable(listener);
            models.computeIfAbsent(group, _ -> new ReadModel(group, context, listener.connection()))
                    .addListener(listener.topics(), own);
        }
        if (models.containsKey(group) && undeclared.containsKey(group)) {
            throw new SetupException(
                    ("The group %s is a read model, but its listener %s has no @ResetHandler, and a replay"
                                    + " would repeat its effects. Give it one, or a group of its own.")
                            .formatted(group, undeclared.get(group)));
        }
        return Optional.ofNullable(models.get(group));
    }

    private void claim(ResetMethod method, String group) {
        var groups = Objects.requireNonNull(groupsOf.get(method));
        groups.add(group);
        if (groups.size() > 1) {
            throw new SetupException(
                    "The bean of the @ResetHandler %s listens in the groups %s: name the read model's as its groupId."
                            .formatted(method, groups));
        }
    }

    private static void requireReplayable(Listener listener) {
        if (listener.topics().isEmpty()) {
            throw new SetupException("The read model %s must name its topics, instead of a pattern or partitions."
                    .formatted(listener.name()));
        }
        if (!listener.isFenced()) {
            throw new SetupException(
                    ("The read model %s needs the inbox and its transaction, which keep a replay apart from"
                                    + " earlier messages. Remove @EveryDelivery and NOT_SUPPORTED.")
                            .formatted(listener.name()));
        }
    }

    /// Must be called once all listeners are added.
    ///
    /// @throws SetupException if one of the beans has a reset handler that belongs to no typed listener
    public synchronized void requireListeners(Stream<Object> beans) {
        beans.filter(bean -> !AopUtils.getTargetClass(bean).getName().startsWith("org.springframework."))
                .flatMap(bean -> ResetMethod.of(bean, placeholders).stream())
                .filter(method -> groupsOf.getOrDefault(method, Set.of()).isEmpty())
                .forEach(method -> {
                    throw new SetupException("The @ResetHandler %s belongs in the bean of a typed listener%s."
                            .formatted(method, method.groupId().isEmpty() ? "" : " of the group " + method.groupId()));
                });
    }

    Map<String, ReadModel> models() {
        return Collections.unmodifiableMap(models);
    }
}
