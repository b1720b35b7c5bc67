package io.highwater.outbox.internal.json;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.StringNode;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/// Detects absent fields, which Jackson reads as null or zero, and duplicates that a set has dropped. It serializes the
/// payload again, and compares the result with the received JSON.
///
/// Thread-safety: any thread.
public final class PayloadCheck {
    /// A marker written in place of a null or zero whose field must be present in the received JSON.
    private static final StringNode UNSET = new StringNode("\0unset");

    private static final Set<Object> ZEROS = Set.of(false, '\0', (byte) 0, (short) 0, 0, 0L, 0f, 0d);

    private static final ValueSerializer<Object> MARKING = new ValueSerializer<>() {
        @Override
        public void serialize(@Nullable Object value, JsonGenerator generator, SerializationContext context) {
            context.writeValue(generator, value == null || ZEROS.contains(value) ? UNSET : value);
        }
    };

    private final JsonMapper json;
    private final JsonMapper marking;
    private final boolean recordsOnly;
    private final Function<Class<?>, List<BeanField>> fields;
    private final Set<String> propertyNames = ConcurrentHashMap.newKeySet();

    /// @param recordsOnly whether to inspect only records and collections, and to ignore dropped duplicates
    public PayloadCheck(JsonMapper json, boolean recordsOnly) {
        this.json = json.rebuild()
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                .build();
        this.recordsOnly = recordsOnly;
        this.fields = BeanField.byClass(this.json);
        this.marking = this.json
                .rebuild()
                .changeDefaultVisibility(it -> it.withFieldVisibility(Visibility.ANY))
                .addModule(new SimpleModule("unset-fields").setSerializerModifier(new MarkUnset()))
                .build();
    }

    /// Reports each field that is absent from `received` although it is not optional and has no default, and each
    /// set that dropped duplicates.
    public Set<String> problems(Object payload, byte[] received, String name) {
        var nulls = new NullFields(payload, name, fields, recordsOnly);
        var problems = nulls.problems;
        if (!nulls.needsJson && !nulls.hasSet) {
            return problems;
        }
        var before = JsonValues.of(json.readTree(received));
        var after = JsonValues.of(marking.valueToTree(payload));
        Set<String> present = json.isEnabled(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
                ? new TreeSet<>(String.CASE_INSENSITIVE_ORDER)
                : new HashSet<>();
        before.byField().keySet().forEach(field -> present.add(field.toString()));
        for (var field : after.byField().keySet()) {
            if (after.at(field).contains(UNSET) && !present.contains(field.toString())) {
                var owner = field.subList(0, field.size() - 1);
                if (present.contains(owner.toString())) {
                    problems.add(pathOf(name, owner) + "." + field.getLast() + " is missing");
                }
            } else if (nulls.hasSet && after.lacksElementsOf(before, field)) {
                problems.add(pathOf(name, field) + " loses its duplicates");
            }
        }
        return problems;
    }

    /// Formats the field path, masking map keys, which may be personal data.
    private String pathOf(String name, List<String> field) {
        return field.stream()
                .map(part -> propertyNames.contains(part) ? "." + part : ".*")
                .reduce(name, String::concat);
    }

    /// Writes only properties that Jackson also reads, and marks their nulls unless the mapper would omit them.
    private final class MarkUnset extends ValueSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> writers) {
            var settable = BeanField.forReading(bean.getType(), json).findProperties().stream()
                    .filter(it -> it.getMutator() != null)
                    .map(BeanPropertyDefinition::getName)
                    .toList();
            var written = new ArrayList<BeanPropertyWriter>();
            for (var writer : writers) {
                var field = fields.apply(bean.getBeanClass()).stream()
                        .filter(it -> it.isBehind(writer.getMember().getMember()))
                        .findAny();
                var isWrapper =
                        writer.getType().isMapLikeType() || writer.getType().isReferenceType() || writer.isUnwrapping();
                var isRead = field.filter(BeanField::isRead).isPresent();
                if (recordsOnly
                        ? isRead && bean.isRecordType() && !isWrapper
                        : isRead || settable.contains(writer.getName())) {
                    written.add(writer);
                    propertyNames.add(writer.getName());
                    if (!field.map(BeanField::isNullable).orElse(false)) {
                        mark(writer, bean.isRecordType());
                    }
                }
            }
            return written;
        }

        private static void mark(BeanPropertyWriter writer, boolean isOfRecord) {
            if (writer.getAnnotation(JsonAlias.class) != null
                    || writer.getType().isReferenceType()
                    || (writer.getMember().getMember() instanceof Method getter
                            && Nullness.forMethodReturnType(getter) == Nullness.NULLABLE)) {
                return;
            }
            if (writer.getType().isPrimitive() && !isOfRecord && !writer.hasSerializer()) {
                writer.assignSerializer(MARKING);
            } else if (!writer.willSuppressNulls() && !writer.hasNullSerializer()) {
                writer.assignNullSerializer(MARKING);
            }
        }
    }
}
