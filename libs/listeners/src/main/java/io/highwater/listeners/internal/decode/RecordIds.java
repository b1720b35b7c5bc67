package io.highwater.listeners.internal.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.UndecodableMessageException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;

/// Derives inbox ids from the values of headers or payload fields.
final class RecordIds {
    /// The width of the inbox's id column.
    private static final int MAX_CHARS = 128;

    private RecordIds() {}

    /// Returns the string if the inbox can store it, or else a digest. Lossy decoding would merge binary ids.
    static String of(byte[] bytes) {
        try {
            var text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return text.length() <= MAX_CHARS && text.chars().noneMatch(Character::isISOControl) ? text : sha256(bytes);
        } catch (CharacterCodingException e) {
            return sha256(bytes);
        }
    }

    /// Returns the id in a payload field, or empty if the field is absent, null or empty.
    ///
    /// @param payload a JSON tree, or a deserialized object
    /// @param path the field names, separated by dots
    /// @throws UndecodableMessageException if the field's value cannot be an id
    static Optional<String> ofField(Object payload, String path) {
        var value = Optional.of(payload);
        for (var name : StringUtils.delimitedListToStringArray(path, ".")) {
            value = value.map(owner -> propertyOf(owner, name));
        }
        return value.map(id -> bytesOf(id, path))
                .filter(bytes -> bytes.length > 0)
                .map(RecordIds::of);
    }

    private static byte[] bytesOf(Object id, String path) {
        return switch (id) {
            case byte[] bytes -> bytes;
            case ByteBuffer bytes -> Utils.toArray(bytes);
            case JsonNode json when json.isString() || json.isNumber() -> bytesOf(json.asString(), path);
            case Object text
            when text instanceof CharSequence || text instanceof Number || text instanceof UUID ->
                text.toString().getBytes(UTF_8);
            // Protobuf's ByteString
            default ->
                method(id, "toByteArray")
                        .map(method -> call(method, id))
                        .map(byte[].class::cast)
                        .orElseThrow(() -> new UndecodableMessageException(
                                "the field %s cannot be an id, because it is no text or number".formatted(path)));
        };
    }

    private static @Nullable Object propertyOf(Object owner, String name) {
        if (owner instanceof JsonNode json) {
            return json.hasNonNull(name) ? json.get(name) : null;
        }
        if (owner instanceof Map<?, ?> map) {
            return map.get(name);
        }
        var property = Stream.of(name.split("_")).map(StringUtils::capitalize).collect(Collectors.joining());
        var getter = method(owner, "get" + property)
                .or(() -> method(owner, StringUtils.uncapitalize(property)))
                .or(() -> method(owner, name));
        if (getter.isEmpty()) {
            return fieldOf(owner, name);
        }
        var value = call(getter.get(), owner);
        var isAbsent = method(owner, "has" + property)
                .map(has -> Boolean.FALSE.equals(call(has, owner)))
                .orElseGet(() -> !isAvro(owner) && isDefault(getter.get().getReturnType(), value));
        return isAbsent ? null : value;
    }

    private static @Nullable Object fieldOf(Object owner, String name) {
        if (isAvro(owner)) {
            return Boolean.TRUE.equals(callAvro(owner, "hasField", name)) ? callAvro(owner, "get", name) : null;
        }
        var field = ReflectionUtils.findField(owner.getClass(), name);
        if (field == null || !field.trySetAccessible()) {
            return null;
        }
        var value = ReflectionUtils.getField(field, owner);
        return isDefault(field.getType(), value) ? null : value;
    }

    /// Whether the value is a primitive 0, which Protobuf and Jackson (not Avro) use for an absent number.
    private static boolean isDefault(Class<?> type, @Nullable Object value) {
        return type.isPrimitive() && value instanceof Number number && number.doubleValue() == 0;
    }

    /// Detects an Avro record by its interface name, because Avro need not be on the class path.
    private static boolean isAvro(Object owner) {
        return ClassUtils.getAllInterfacesAsSet(owner).stream()
                .anyMatch(type -> type.getName().equals("org.apache.avro.generic.GenericRecord"));
    }

    private static @Nullable Object callAvro(Object record, String method, String field) {
        return call(ClassUtils.getMethod(record.getClass(), method, String.class), record, field);
    }

    private static Optional<Method> method(Object owner, String name) {
        return Optional.ofNullable(ReflectionUtils.findMethod(owner.getClass(), name))
                .filter(Method::trySetAccessible);
    }

    private static @Nullable Object call(Method method, Object owner, Object... arguments) {
        return ReflectionUtils.invokeMethod(method, owner, arguments);
    }

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
