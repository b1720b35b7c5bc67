package io.highwater.outbox;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/// Jackson makes a null of an absent field. This tells the two apart by writing the payload again, which gives the
/// names that the fields have in JSON.
final class AbsentFields {
    private final JsonMapper json;

    AbsentFields(JsonMapper json) {
        var builder = json.rebuild();
        this.json = builder.annotationIntrospector(
                        AnnotationIntrospector.pair(new OmitOptional(), builder.annotationIntrospector()))
                .build();
    }

    /// @throws UndecodableMessageException when `received` lacks a field that is neither optional nor has a default
    void check(Object payload, byte[] received, String name) {
        var fields = new Fields();
        fields.add(json.readTree(received));
        fields.requireNullsOf(json.valueToTree(payload), name);
    }

    /// The names in an object, or in any element of an array: a set or a constructor may change their order.
    private final class Fields {
        private final Map<String, Fields> byName = json.isEnabled(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
                ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER)
                : new HashMap<>();

        void add(JsonNode received) {
            if (received.isArray()) {
                received.forEach(this::add);
            }
            received.forEachEntry((name, value) ->
                    byName.computeIfAbsent(name, key -> new Fields()).add(value));
        }

        void requireNullsOf(JsonNode written, String path) {
            if (written.isArray()) {
                written.forEach(element -> requireNullsOf(element, path + "[]"));
            }
            written.forEachEntry((name, value) -> {
                var field = byName.get(name);
                if (field != null) {
                    field.requireNullsOf(value, path + "." + name);
                } else if (value.isNull()) {
                    throw new UndecodableMessageException("%s.%s is missing".formatted(path, name));
                }
            });
        }
    }

    /// Writes only what [NullFields] looks at, and no null of a field that may be absent or have another name.
    private static final class OmitOptional extends NopAnnotationIntrospector {
        @Override
        public boolean hasIgnoreMarker(MapperConfig<?> config, AnnotatedMember member) {
            return (member instanceof AnnotatedMethod || member instanceof AnnotatedField)
                    && (fieldOf(member).isEmpty()
                            || member.getType().isMapLikeType()
                            || member.getType().isReferenceType()
                            || member.hasAnnotation(JsonUnwrapped.class));
        }

        @Override
        public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated element) {
            var unchanged = JsonInclude.Value.empty();
            return element instanceof AnnotatedMember member && isOptional(member)
                    ? unchanged.withValueInclusion(JsonInclude.Include.NON_ABSENT)
                    : unchanged;
        }

        private static boolean isOptional(AnnotatedMember member) {
            return member.hasAnnotation(JsonAlias.class)
                    || member.getType().isReferenceType()
                    || fieldOf(member).map(NullFields::isNullable).orElse(true);
        }

        private static Optional<RecordComponent> fieldOf(AnnotatedMember member) {
            return Stream.ofNullable(member.getDeclaringClass().getRecordComponents())
                    .flatMap(Arrays::stream)
                    .filter(field -> member.getName().equals(field.getName())
                            || member.getName().equalsIgnoreCase("get" + field.getName()))
                    .findAny();
        }
    }
}
