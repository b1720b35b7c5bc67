package io.highwater.broker.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A group of related settings. A definition starts with one of this class's type methods, continues with limits, and
/// ends with [Definition#is], which adds the setting to the section.
final class Section {
    private final String title;
    private final Scope scope;
    private final Effect effect;
    private final String because;
    private final List<Setting<?>> settings = new ArrayList<>();

    private Section(String title, Scope scope, Effect effect, String because) {
        this.title = title;
        this.scope = scope;
        this.effect = effect;
        this.because = because;
    }

    /// Creates a section of settings that the broker implements, unless a definition specifies otherwise.
    static Section of(Scope scope, String title) {
        return new Section(title, scope, Effect.FULL, "");
    }

    /// Creates a section of ignored settings, which tune a mechanism that this broker does not have.
    static Section withoutEffect(Scope scope, String title, String because) {
        return new Section(title, scope, Effect.NONE, because);
    }

    /// Creates a section for a feature that this broker lacks. Its settings accept only their defaults.
    static Section unavailable(Scope scope, String title, String because) {
        return new Section(title, scope, Effect.UNAVAILABLE, because);
    }

    Definition<Boolean> bool(String name, boolean fallback) {
        return define(name, Type.BOOLEAN, Boolean.toString(fallback));
    }

    Definition<Integer> integer(String name, int fallback) {
        return define(name, Type.INT, Integer.toString(fallback));
    }

    Definition<Integer> shortInteger(String name, int fallback) {
        return define(name, Type.SHORT, Integer.toString(fallback));
    }

    Definition<Long> longInteger(String name, long fallback) {
        return define(name, Type.LONG, Long.toString(fallback));
    }

    Definition<Double> decimal(String name, double fallback) {
        return define(name, Type.DOUBLE, Double.toString(fallback));
    }

    /// @param fallback the default value, or null if there is none
    Definition<String> text(String name, @Nullable String fallback) {
        return define(name, Type.STRING, fallback);
    }

    /// @param fallback the default value, or null if there is none
    Definition<List<String>> list(String name, @Nullable String fallback) {
        return define(name, Type.LIST, fallback);
    }

    /// @param fallback the default value, or null if there is none
    <T> Definition<T> define(String name, Type type, @Nullable String fallback) {
        return new Definition<>(this, name, type, fallback, scope, effect, because);
    }

    void add(Setting<?> setting) {
        settings.add(setting);
    }

    String title() {
        return title;
    }

    /// Returns the settings in definition order.
    List<Setting<?>> settings() {
        return Collections.unmodifiableList(settings);
    }
}
