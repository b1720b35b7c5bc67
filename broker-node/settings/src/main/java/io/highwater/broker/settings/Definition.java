package io.highwater.broker.settings;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A builder for one [Setting].
final class Definition<T> {
    private final Section section;
    private final String name;
    private final Type type;
    private final @Nullable String fallback;
    private final List<Synonym> synonyms = new ArrayList<>();
    private Limit limit = Limit.None.NONE;
    private Scope scope;
    private Effect effect;
    private String because;

    Definition(
            Section section,
            String name,
            Type type,
            @Nullable String fallback,
            Scope scope,
            Effect effect,
            String because) {
        this.section = section;
        this.name = name;
        this.type = type;
        this.fallback = fallback;
        this.scope = scope;
        this.effect = effect;
        this.because = because;
    }

    Definition<T> atLeast(long least) {
        return between(least, Long.MAX_VALUE);
    }

    Definition<T> between(long least, long most) {
        return limit(new Limit.Range(least, most, least));
    }

    /// Restricts the value to a range, plus one special value outside it.
    Definition<T> betweenOr(long least, long most, long special) {
        return limit(new Limit.Range(least, most, special));
    }

    /// Restricts the value, or each element of a list, to these words.
    Definition<T> among(String... words) {
        return limit(new Limit.Choice(List.of(words)));
    }

    Definition<T> limit(Limit newLimit) {
        limit = newLimit;
        return this;
    }

    /// Makes the setting dynamic: it can be changed at runtime, per broker or cluster-wide.
    Definition<T> dynamic() {
        scope = Scope.CLUSTER_WIDE;
        return this;
    }

    /// Makes the setting dynamic-only: it can be set at runtime, but not in `server.properties`.
    Definition<T> onlyWhileRunning() {
        scope = Scope.ONLY_WHILE_RUNNING;
        return this;
    }

    /// Adds a broker-level synonym, which provides the default for all topics or groups. Earlier synonyms take
    /// precedence. The first synonym of a topic setting is dynamic.
    Definition<T> broker(String key) {
        return broker(key, 1);
    }

    /// Adds a broker-level synonym whose value is in minutes.
    Definition<T> brokerMinutes(String key) {
        return broker(key, Synonym.MINUTE_MS);
    }

    /// Adds a broker-level synonym whose value is in hours.
    Definition<T> brokerHours(String key) {
        return broker(key, Synonym.HOUR_MS);
    }

    private Definition<T> broker(String key, long factor) {
        boolean isDynamic = scope == Scope.TOPIC && synonyms.isEmpty();
        synonyms.add(new Synonym(key, factor, isDynamic ? Scope.CLUSTER_WIDE : Scope.READ_ONLY));
        return this;
    }

    /// Adds a dynamic broker-level synonym, which provides the default for all groups.
    Definition<T> dynamicBroker(String key) {
        synonyms.add(new Synonym(key, 1, Scope.CLUSTER_WIDE));
        return this;
    }

    /// Marks the setting as accepted but ignored.
    ///
    /// @param reason completes "it has no effect because …"
    Definition<T> withoutEffect(String reason) {
        effect = Effect.NONE;
        because = reason;
        return this;
    }

    /// Accepts only the default value.
    ///
    /// @param reason completes "only the default is accepted because …"
    Definition<T> unavailable(String reason) {
        effect = Effect.UNAVAILABLE;
        because = reason;
        return this;
    }

    /// Builds the setting and adds it to the section.
    ///
    /// @param sentence the setting's description
    Setting<T> is(String sentence) {
        var setting =
                new Setting<T>(name, type, fallback, limit, scope, List.copyOf(synonyms), sentence, effect, because);
        section.add(setting);
        return setting;
    }
}
