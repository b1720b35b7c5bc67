package io.highwater.broker.server.config;

import java.util.List;
import java.util.function.Function;

/// A setting definition in the API of the first release.
///
/// @param name Kafka's key, or one that begins with `highwater.` if Kafka has none
/// @param type the type that DescribeConfigs reports
/// @param fallback the default, as written in a properties file; empty means "not set"
/// @param allowed the allowed values, as the end of the sentence "the value must be …"
/// @param documentation one sentence for DescribeConfigs and the reference table
/// @param parser parses a value or throws [IllegalArgumentException], whose message is not shown
/// @deprecated use [io.highwater.broker.settings.Setting]
@Deprecated(forRemoval = false)
public record Setting<T>(
        String name, Type type, String fallback, String allowed, String documentation, Function<String, T> parser) {

    /// The value types that DescribeConfigs reports.
    public enum Type {
        BOOLEAN,
        STRING,
        INT,
        LONG,
        DOUBLE,
        /// Comma-separated values.
        LIST
    }

    static Setting<Integer> integer(String name) {
        return of(name, Type.INT, Integer::valueOf);
    }

    static Setting<Integer> integer(String name, String fallback) {
        return integer(name).withFallback(fallback);
    }

    static Setting<Long> longInteger(String name) {
        return of(name, Type.LONG, Long::valueOf);
    }

    static Setting<Long> longInteger(String name, String fallback) {
        return longInteger(name).withFallback(fallback);
    }

    static Setting<Double> decimal(String name) {
        return of(name, Type.DOUBLE, Double::valueOf);
    }

    static Setting<Boolean> bool(String name) {
        return of(name, Type.BOOLEAN, Boolean::valueOf);
    }

    static Setting<String> text(String name) {
        return of(name, Type.STRING, Function.identity());
    }

    static Setting<String> text(String name, String fallback) {
        return text(name).withFallback(fallback);
    }

    static Setting<List<String>> list(String name) {
        return of(name, Type.LIST, io.highwater.broker.settings.Setting::nonEmptyElements);
    }

    private static <T> Setting<T> of(String name, Type type, Function<String, T> parser) {
        var setting =
                io.highwater.broker.settings.Settings.ofBrokers().find(name).orElseThrow();
        return new Setting<>(
                name, type, setting.defaultIfAny().orElse(""), setting.allowed(), setting.documentation(), parser);
    }

    private Setting<T> withFallback(String text) {
        return new Setting<>(name, type, text, allowed, documentation, parser);
    }
}
