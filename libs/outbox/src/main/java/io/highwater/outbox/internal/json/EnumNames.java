package io.highwater.outbox.internal.json;

import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/// Disambiguates enum constants with equal `toString` values, which Jackson would all read as the first one. Such a
/// constant is written by name if that restores it, so the JSON changes only where it would be read wrongly.
public final class EnumNames extends NopAnnotationIntrospector {

    private final Predicate<Enum<?>> goesByName;

    private EnumNames(Predicate<Enum<?>> goesByName) {
        this.goesByName = goesByName;
    }

    public static JsonMapper addTo(JsonMapper json) {
        return with(json, constant -> needsName(constant, json));
    }

    /// Decides by a trial round trip, because an enum may have custom serialization.
    private static boolean needsName(Enum<?> constant, JsonMapper json) {
        try {
            var copy = copyOf(constant, json);
            return !constant.equals(copy)
                    && json.convertValue(copy, Object.class).equals(json.convertValue(constant, Object.class))
                    && Stream.of(constant.getDeclaringClass().getEnumConstants())
                            .map(String::valueOf)
                            .noneMatch(constant.name()::equals)
                    && constant.equals(copyOf(constant, with(json, _ -> true)));
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    private static Object copyOf(Enum<?> constant, JsonMapper json) {
        return json.convertValue(json.convertValue(constant, Object.class), constant.getDeclaringClass());
    }

    private static JsonMapper with(JsonMapper json, Predicate<Enum<?>> goesByName) {
        var builder = json.rebuild();
        return builder.annotationIntrospector(
                        AnnotationIntrospector.pair(new EnumNames(goesByName), builder.annotationIntrospector()))
                .build();
    }

    @Override
    public @Nullable String[] findEnumValues(
            MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, @Nullable String[] names) {
        for (int i = 0; i < constants.length; i++) {
            if (names[i] == null && goesByName.test(constants[i])) {
                names[i] = constants[i].name();
            }
        }
        return names;
    }
}
