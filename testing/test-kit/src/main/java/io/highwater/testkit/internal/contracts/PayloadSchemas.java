package io.highwater.testkit.internal.contracts;

import com.fasterxml.jackson.annotation.JsonTypeInfo.As;
import io.highwater.outbox.internal.json.StrictJson;
import java.io.Writer;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonArrayFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonBooleanFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatTypes;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitable;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonIntegerFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonMapFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonNumberFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import tools.jackson.databind.jsonFormatVisitors.JsonStringFormatVisitor;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.BeanPropertyWriter;

/// Describes a class as a JSON Schema. The serializers of the outbox say what is written, and the rules of the
/// listeners what may be absent.
///
/// Thread-safety: none.
public final class PayloadSchemas {
    /// The formats that JSON Schema or AsyncAPI define. Another class of the JDK goes by its own name.
    private static final Map<Class<?>, String> FORMATS = Map.ofEntries(
            Map.entry(UUID.class, "uuid"),
            Map.entry(Instant.class, "date-time"),
            Map.entry(OffsetDateTime.class, "date-time"),
            Map.entry(LocalDate.class, "date"),
            Map.entry(Duration.class, "duration"),
            Map.entry(URI.class, "uri-reference"),
            Map.entry(BigDecimal.class, "decimal"),
            Map.entry(int.class, "int32"),
            Map.entry(Integer.class, "int32"),
            Map.entry(long.class, "int64"),
            Map.entry(Long.class, "int64"));

    private final StrictJson json;
    private final SerializationContext context;
    private final Deque<JavaType> enclosing = new ArrayDeque<>();
    private final Set<JavaType> enclosingSupertypes = new HashSet<>();

    public PayloadSchemas(JsonMapper application) {
        json = new StrictJson(application);
        try (var generator = json.mapper().createGenerator(Writer.nullWriter())) {
            context = (SerializationContext) generator.objectWriteContext();
        }
    }

    public ObjectNode of(Class<?> message) {
        return content(json.mapper().constructType(message));
    }

    private ObjectNode of(JavaType type, JsonFormatVisitable serializer, @Nullable TypeSerializer typeIds) {
        if (type.isReferenceType()) {
            return content(type.getReferencedType());
        }
        return typeIds == null ? plain(type, serializer) : subtypes(type, typeIds);
    }

    private ObjectNode content(JavaType type) {
        return of(type, context.findValueSerializer(type), context.findTypeSerializer(type));
    }

    private ObjectNode plain(JavaType type, JsonFormatVisitable serializer) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        if (type.isJavaLangObject()) {
            return schema;
        }
        if (enclosing.contains(type)) {
            return schema.put("x-recursive", true);
        }
        if (type.hasRawClass(byte[].class)) {
            return schema.put("type", "string").put("format", "byte");
        }
        enclosing.push(type);
        serializer.acceptJsonFormatVisitor(new Visitor(schema), type);
        enclosing.pop();
        return schema;
    }

    /// Each alternative has its type id as its title.
    private ObjectNode subtypes(JavaType base, TypeSerializer typeIds) {
        var config = json.mapper().serializationConfig();
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        if (!enclosingSupertypes.add(base)) {
            return schema.put("x-recursive", true);
        }
        config
                .getSubtypeResolver()
                .collectAndResolveSubtypesByClass(config, context.introspectClassAnnotations(base))
                .stream()
                .map(NamedType::getType)
                .filter(base.getRawClass()::isAssignableFrom)
                .map(subtype -> context.constructSpecializedType(base, subtype))
                .filter(JavaType::isConcrete)
                .map(subtype -> withTypeId(subtype, typeIds))
                .sorted(Comparator.comparing(subtype -> subtype.path("title").asString()))
                .forEach(subtype -> schema.withArrayProperty("anyOf").add(subtype));
        enclosingSupertypes.remove(base);
        return schema;
    }

    private ObjectNode withTypeId(JavaType type, TypeSerializer typeIds) {
        ObjectNode value = plain(type, context.findValueSerializer(type));
        if (typeIds.getTypeIdResolver() == null) {
            // With deduction, only the names of the fields tell the subtypes apart.
            return value.put("title", String.join(" ", value.path("properties").propertyNames()));
        }
        String id = typeIds.getTypeIdResolver().idFromValueAndType(context, null, type.getRawClass());
        ObjectNode schema = JsonNodeFactory.instance.objectNode().put("title", id);
        if (typeIds.getTypeInclusion() == As.WRAPPER_OBJECT) {
            schema.put("type", "object").putObject("properties").set(id, value);
        } else if (typeIds.getTypeInclusion() == As.WRAPPER_ARRAY) {
            var items = schema.put("type", "array").putArray("items");
            items.addObject().put("const", id);
            items.add(value);
        } else {
            schema.setAll(value);
            schema.withObjectProperty("properties")
                    .withObjectProperty(typeIds.getPropertyName())
                    .put("const", id);
        }
        return schema;
    }

    private void addProperty(ObjectNode schema, Class<?> owner, BeanProperty property) {
        var writer = property instanceof BeanPropertyWriter plain ? plain : null;
        ObjectNode value = of(
                property.getType(),
                writer != null && writer.hasSerializer()
                        ? writer.getSerializer()
                        : context.findPrimaryPropertySerializer(property.getType(), property),
                writer == null ? null : writer.getTypeSerializer());
        var format = property.findPropertyFormat(
                context.getConfig(), property.getType().getRawClass());
        if (format.hasPattern()) {
            value.put("format", format.getPattern());
        }
        schema.withObjectProperty("properties").set(property.getName(), value);
        reading(owner, property).ifPresent(read -> {
            boolean isNullable = read.nullness() == Nullness.NULLABLE;
            boolean refusesNull = read.nullness() == Nullness.NON_NULL && !read.isPrimitive();
            if (refusesNull || !(isNullable || read.isOmittedIfUnset())) {
                schema.withArrayProperty("required").add(property.getName());
            }
            // Without annotations any reference may be null, but only a wrapper is chosen for that.
            if (isNullable
                    || (!refusesNull
                            && ClassUtils.isPrimitiveWrapper(property.getType().getRawClass()))) {
                allowNull(value);
            }
        });
    }

    private static void allowNull(ObjectNode value) {
        if (value.has("type")) {
            value.set("type", value.arrayNode().add(value.get("type")).add("null"));
        }
        if (value.has("enum")) {
            value.withArrayProperty("enum").addNull();
        }
        if (value.has("anyOf")) {
            value.withArrayProperty("anyOf").addObject().put("type", "null");
        }
    }

    /// Returns how a written property is read; empty if it is only computed.
    private Optional<io.highwater.outbox.internal.json.BeanProperty> reading(Class<?> owner, BeanProperty property) {
        Class<?> declaring = property.getMember().getDeclaringClass();
        boolean isUnwrapped = !declaring.isAssignableFrom(owner);
        return json.propertiesOf(isUnwrapped ? declaring : owner).stream()
                .filter(read -> isUnwrapped
                        ? property.getName().contains(read.name())
                        : property.getName().equals(read.name()))
                .max(Comparator.comparingInt(read -> read.name().length()));
    }

    /// Fills a schema with what a serializer reports. A serializer that reports nothing leaves it open to any value.
    private final class Visitor extends JsonFormatVisitorWrapper.Base {
        private final ObjectNode schema;

        Visitor(ObjectNode schema) {
            super(context);
            this.schema = schema;
        }

        @Override
        public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
            schema.put("type", "object");
            return new JsonObjectFormatVisitor.Base(context) {
                @Override
                public void property(BeanProperty property) {
                    addProperty(schema, type.getRawClass(), property);
                }

                @Override
                public void optionalProperty(BeanProperty property) {
                    property(property);
                }
            };
        }

        @Override
        public JsonArrayFormatVisitor expectArrayFormat(JavaType type) {
            schema.put("type", "array");
            if (type.isTypeOrSubTypeOf(Set.class)) {
                schema.put("uniqueItems", true);
            }
            return new JsonArrayFormatVisitor.Base(context) {
                @Override
                public void itemsFormat(JsonFormatVisitable serializer, JavaType items) {
                    schema.set("items", of(items, serializer, context.findTypeSerializer(items)));
                }

                @Override
                public void itemsFormat(JsonFormatTypes format) {
                    if (type.isContainerType()) {
                        schema.set("items", content(type.getContentType()));
                    }
                }
            };
        }

        @Override
        public JsonMapFormatVisitor expectMapFormat(JavaType type) {
            schema.put("type", "object");
            return new JsonMapFormatVisitor.Base(context) {
                @Override
                public void keyFormat(JsonFormatVisitable serializer, JavaType keys) {
                    if (!keys.hasRawClass(String.class)) {
                        schema.set("propertyNames", content(keys).retain("enum", "format"));
                    }
                }

                @Override
                public void valueFormat(JsonFormatVisitable serializer, JavaType values) {
                    schema.set("additionalProperties", of(values, serializer, context.findTypeSerializer(values)));
                }
            };
        }

        @Override
        public JsonStringFormatVisitor expectStringFormat(JavaType type) {
            scalar("string", type);
            return new JsonStringFormatVisitor.Base();
        }

        @Override
        public JsonNumberFormatVisitor expectNumberFormat(JavaType type) {
            scalar("number", type);
            return new JsonNumberFormatVisitor.Base();
        }

        @Override
        public JsonIntegerFormatVisitor expectIntegerFormat(JavaType type) {
            scalar("integer", type);
            return new JsonIntegerFormatVisitor.Base();
        }

        @Override
        public JsonBooleanFormatVisitor expectBooleanFormat(JavaType type) {
            schema.put("type", "boolean");
            return new JsonBooleanFormatVisitor.Base();
        }

        /// An enum's constants are those of the enclosing type, because with `@JsonValue`, `type` is that of the value.
        private void scalar(String name, JavaType type) {
            schema.put("type", name);
            Class<?> declared = enclosing.element().getRawClass();
            Class<?> raw = type.getRawClass();
            if (declared.isEnum()) {
                var constants = schema.putArray("enum");
                for (Object constant : declared.getEnumConstants()) {
                    constants.add(json.mapper().<JsonNode>valueToTree(constant));
                }
                // Jackson reports every enum with a `@JsonValue` as a string.
                if (constants.path(0).isNumber()) {
                    schema.put("type", constants.path(0).isIntegralNumber() ? "integer" : "number");
                }
            } else if (!raw.equals(String.class) && raw.getPackageName().startsWith("java.")) {
                String words = raw.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "-");
                schema.put("format", FORMATS.getOrDefault(raw, words.toLowerCase(Locale.ROOT)));
            }
        }
    }
}
