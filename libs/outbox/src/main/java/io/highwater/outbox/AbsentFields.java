package io.highwater.outbox;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/// Jackson makes a null of an absent field. This tells the two apart by writing the payload again, which gives the
/// names that the fields have in JSON.
final class AbsentFields {
    private final JsonMapper json;

    AbsentFields(JsonMapper json) {
        // Elements are compared by their positions.
        var builder =
                json.rebuild().addModule(new SimpleModule().addAbstractTypeMapping(Set.class, LinkedHashSet.class));
        this.json = builder.annotationIntrospector(
                        AnnotationIntrospector.pair(new OmitOptional(), builder.annotationIntrospector()))
                .build();
    }

    /// @throws UndecodableMessageException when `received` lacks a field that is neither optional nor has a default
    void check(byte[] received, Class<?> type, String name) {
        compare(json.valueToTree(json.readValue(received, type)), json.readTree(received), name);
    }

    private static void compare(JsonNode written, JsonNode received, String path) {
        if (written.isNull() && received.isMissingNode()) {
            throw new UndecodableMessageException(path + " is missing");
        } else if (written.isObject() && received.isObject()) {
            written.forEachEntry((name, value) -> compare(value, received.path(name), path + "." + name));
        } else if (written.isArray() && received.isArray()) {
            for (var index = 0; index < Math.min(written.size(), received.size()); index++) {
                compare(written.path(index), received.path(index), path + "[]");
            }
        }
    }

    /// Leaves out the nulls of all fields that may be absent, or may have come under another name.
    private static final class OmitOptional extends NopAnnotationIntrospector {
        @Override
        public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated element) {
            var unchanged = JsonInclude.Value.empty();
            return element instanceof AnnotatedMember member && !isRequired(member)
                    ? unchanged.withValueInclusion(JsonInclude.Include.NON_ABSENT)
                    : unchanged;
        }

        private static boolean isRequired(AnnotatedMember member) {
            return !member.getType().isReferenceType()
                    && !member.hasAnnotation(JsonAlias.class)
                    && Stream.ofNullable(member.getDeclaringClass().getRecordComponents())
                            .flatMap(Arrays::stream)
                            .anyMatch(
                                    field -> field.getName().equals(member.getName()) && !NullFields.isNullable(field));
        }
    }
}
