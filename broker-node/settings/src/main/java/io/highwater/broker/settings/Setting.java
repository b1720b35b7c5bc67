package io.highwater.broker.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The definition of one config key.
///
/// @param <T> the Java type of the values: a boolean, a number, a string or a list of strings
/// @param name the key, which is Kafka's if Kafka has the setting
/// @param defaultText the default as written in a properties file; null if there is none
/// @param limit the constraint on values, in addition to the type
/// @param scope the type of resource that the setting applies to, and whether it is dynamic
/// @param synonyms the broker keys that set the default for all topics or groups, highest precedence first; such a
///     broker key has the list too
/// @param sentence the description of the setting
/// @param effect whether this broker honors the setting
/// @param because why the setting is not honored, as the end of a sentence; empty if it is
public record Setting<T>(
        String name,
        Type type,
        @Nullable String defaultText,
        Limit limit,
        Scope scope,
        List<Synonym> synonyms,
        String sentence,
        Effect effect,
        String because) {
    /// Parses a value without checking its limits.
    ///
    /// @throws IllegalArgumentException if the string is not of the setting's type
    @SuppressWarnings("unchecked")
    public T parse(String text) {
        try {
            return (T) type.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " must be " + type.words() + " but is '" + text + "'", e);
        }
    }

    /// Returns the default value. A string or list setting without a default is empty.
    ///
    /// @throws IllegalArgumentException if a numeric or boolean setting has no default
    public T defaultValue() {
        return parse(defaultText == null ? "" : defaultText);
    }

    /// Returns this setting's value in `values`, or the default if it is absent.
    public T in(Map<String, String> values) {
        String text = values.get(name);
        return text == null ? defaultValue() : parse(text);
    }

    public Optional<String> defaultIfAny() {
        return Optional.ofNullable(defaultText);
    }

    /// Returns empty if the value is valid, or else the end of the sentence "the value must be …".
    public Optional<String> violation(String value) {
        return isOfType(value) && isAllowed(type.canonical(value)) ? Optional.empty() : Optional.of(allowed());
    }

    private boolean isAllowed(String value) {
        return effect == Effect.UNAVAILABLE
                ? value.equals(defaultText == null ? "" : defaultText)
                : limit.allows(type, value);
    }

    /// Describes the allowed values, completing the sentence "the value must be …".
    public String allowed() {
        return effect == Effect.UNAVAILABLE
                ? "%s (%s)".formatted(defaultText == null || defaultText.isEmpty() ? "empty" : defaultText, because)
                : limit.words(type);
    }

    /// Whether a value is of this setting's type, regardless of its limits.
    public boolean isOfType(String value) {
        try {
            return type.parse(value) != null;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Normalizes a value for display: strips whitespace, shortens numbers and removes duplicates from lists.
    public String canonical(String value) {
        return type.canonical(value);
    }

    /// Splits a list value, omitting empty elements.
    public static List<String> nonEmptyElements(String value) {
        return Type.parseList(value);
    }

    /// Splits a list value. An extra comma yields an empty element.
    public static List<String> elements(String value) {
        return Type.elements(value);
    }

    /// Returns the setting's description, with the reason if the broker does not honor it.
    public String documentation() {
        return switch (effect) {
            case FULL -> sentence;
            case NONE -> sentence + " It has no effect because " + because + ".";
            case UNAVAILABLE -> sentence + " Only the default is accepted because " + because + ".";
        };
    }

    /// Whether the value is a secret, which must never be displayed.
    public boolean isSensitive() {
        return type == Type.PASSWORD;
    }

    public boolean isReadOnly() {
        return scope == Scope.READ_ONLY;
    }

    /// Returns whether the setting is meant for testing the broker. Such a setting is listed only if it is set.
    public boolean isInternal() {
        return name.startsWith("internal.");
    }

    /// Returns the broker setting that provides this setting's default for all topics or groups, in the same unit.
    ///
    /// @throws java.util.NoSuchElementException if there is none
    public Setting<T> ofBroker() {
        return under(synonyms.getFirst().key(), synonyms.getFirst().scope());
    }

    Setting<T> limitedTo(Limit newLimit) {
        return new Setting<>(name, type, defaultText, newLimit, scope, synonyms, sentence, effect, because);
    }

    Setting<T> under(String key, Scope newScope) {
        return new Setting<>(key, type, defaultText, limit, newScope, synonyms, sentence, effect, because);
    }

    /// Returns the broker setting for a synonym. Only the synonym with the lowest precedence has the default value.
    /// If -1 means unlimited, a synonym in a coarser unit accepts any negative number.
    Setting<?> ofAllBrokers(Synonym synonym) {
        boolean isInSameUnit = synonym.factor() == 1;
        boolean isWeakest = synonym.key().equals(synonyms.getLast().key());
        String what = scope == Scope.TOPIC ? " for topics that do not set it" : " for groups that do not set it";
        return new Setting<>(
                synonym.key(),
                isInSameUnit ? type : Type.INT,
                isWeakest && defaultText != null ? synonym.convertBack(defaultText) : null,
                isInSameUnit || !limit.allows(type, "-1") ? limit : Limit.None.NONE,
                synonym.scope(),
                synonyms,
                "Default of "
                        .concat(name)
                        .concat(what)
                        .concat(synonym.unit())
                        .concat(". ")
                        .concat(sentence),
                effect,
                because);
    }
}
