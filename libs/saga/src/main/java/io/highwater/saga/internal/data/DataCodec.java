package io.highwater.saga.internal.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.outbox.internal.json.Difference;
import io.highwater.outbox.internal.json.JsonValues;
import io.highwater.outbox.internal.json.StrictJson;
import io.highwater.saga.engine.ForEach;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.internal.store.ExactData;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Serializes and deserializes the data of one definition, or a message that is stored with a saga. All failures are
/// [IllegalArgumentException]s that name the field.
///
/// Thread-safety: any thread.
public final class DataCodec<D> {
    /// Matches an exponent, a negative zero or a NUL, which `jsonb` does not preserve. A false match
    /// only costs storage space.
    private static final Pattern CHANGED_BY_JSONB = Pattern.compile("\\dE[-+]?\\d|-0\\.0\\b|\\\\u0000");

    /// Checking data takes about ten times its size in heap.
    private static final int MAX_BYTES = 10_000_000;

    private final SagaJson json;
    private final Class<D> type;
    private final List<Consumer<ObjectNode>> migrations;

    public DataCodec(SagaJson json, SagaDefinition<D> definition) {
        this(json, definition.dataType(), definition.dataMigrations());
    }

    public DataCodec(SagaJson json, Class<D> type) {
        this(json, type, List.of());
    }

    private DataCodec(SagaJson json, Class<D> type, List<Consumer<ObjectNode>> migrations) {
        this.json = json;
        this.type = type;
        this.migrations = migrations;
    }

    /// @param copy the data as read back from `stored`
    /// @param differences the differences between the original and the copy
    public record Encoded<D>(ExactData stored, D copy, List<Difference> differences) {}

    /// Serializes data. Throws if it is too large, or if the round trip changes a part of it.
    public Encoded<D> write(Object data) {
        return write(data, MAX_BYTES);
    }

    /// Serializes the next state of stored data like [#write(Object)]. The limit applies to its growth, so that a
    /// running saga can still collect the replies to its commands.
    Encoded<D> write(Object data, ExactData previous) {
        return write(data, MAX_BYTES + previous.json().getBytes(UTF_8).length);
    }

    private Encoded<D> write(Object data, int maxBytes) {
        return requireUnchanged(encode(data, maxBytes));
    }

    private Encoded<D> requireUnchanged(Encoded<D> encoded) {
        if (!encoded.differences().isEmpty()) {
            throw new IllegalArgumentException("a saga cannot store its data as it is. "
                    + encoded.differences().getFirst()
                    + (migrations.isEmpty() ? "" : "; and let migrateData leave current data as it is"));
        }
        return encoded;
    }

    /// Serializes data like [#write(Object)], and preserves the fields of the previous JSON that the class lacks.
    public ExactData update(ExactData previous, Object data) {
        var next = write(data, previous).stored();
        var change = load(previous);
        return change.hasRemoved() ? new ExactData(change.withRemoved(next.json()), next.types(), false) : next;
    }

    /// Serializes a message like [#write(Object)], but as plain JSON, without the classes of untyped values.
    public String writeMessage(Object message) {
        var stored = write(message).stored();
        if (!stored.types().isEmpty()) {
            requireUnchanged(compare(message, new ExactData(stored.json())));
        }
        return stored.json();
    }

    /// Serializes data and compares the round trip. Throws if it is too large, or Jackson cannot write or read it.
    private Encoded<D> encode(Object data, int maxBytes) {
        Optional<Encoded<D>> encoded;
        try {
            encoded = StrictJson.write(json.allFields.writer(), data, maxBytes).map(text -> encode(data, text));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "Jackson cannot write and read %s: %s".formatted(type.getSimpleName(), describe(e)), e);
        }
        return encoded.orElseThrow(() -> new IllegalArgumentException(
                "%s is too large: a saga's data may have %s bytes of JSON, and a step's list %s elements"
                        .formatted(type.getSimpleName(), MAX_BYTES, ForEach.MAX_ELEMENTS)));
    }

    /// Prefers the JSON with all fields, unless only that with the declared ones comes back unchanged.
    private Encoded<D> encode(Object data, String withAllFields) {
        Supplier<Encoded<D>> declared = () -> withHints(data, json.declaredFields.writeValueAsString(data));
        var full = firstThatWorks(() -> withHints(data, withAllFields), declared);
        var other = full.differences().isEmpty() ? full : firstThatWorks(declared, () -> full);
        return other.differences().isEmpty() ? other : full;
    }

    /// Migrates and reads data that any release has stored. Throws if a field was removed and another added, which
    /// counts as a rename, or if a value would change.
    public D read(ExactData stored) {
        var change = load(stored);
        change.refuseRenamed(type.getSimpleName(), stored.isLegacy());
        if (!stored.isLegacy()) { // The application's mapper may have written the same values in other formats.
            change.refuseAltered(type.getSimpleName());
        }
        return type.cast(change.data());
    }

    /// Reads a message like [#read]. It has no mark that tells whether the application's mapper wrote it.
    public D readMessage(String stored) {
        var change = load(new ExactData(stored));
        change.refuseRenamed(type.getSimpleName(), false);
        return type.cast(change.data());
    }

    /// Reads data that was already checked, without checking it again.
    public D readAgain(ExactData stored) {
        return decode(stored, new UnmatchedFields());
    }

    /// Returns a digest that is equal for equal data.
    public String digest(Object data) {
        return DataDigest.of(data, json);
    }

    /// Whether a `jsonb` column preserves this data exactly.
    public boolean fitsJsonb(ExactData stored) {
        if (!stored.types().isEmpty() || CHANGED_BY_JSONB.matcher(stored.json()).find()) {
            return false;
        }
        var tree = JsonValues.parse(stored.json());
        reverseKeys(tree);
        try {
            return json.allFields
                    .writeValueAsString(readAgain(new ExactData(tree.toString())))
                    .equals(stored.json());
        } catch (IllegalArgumentException | JacksonException e) { // @JsonIdentityInfo depends on the key order.
            return false;
        }
    }

    private Encoded<D> withHints(Object data, String text) {
        var untyped = compare(data, new ExactData(text));
        var types = TypeHints.of(untyped.differences());
        return types.isEmpty()
                ? untyped
                : firstThatWorks(() -> compare(data, new ExactData(text, types, false)), () -> untyped);
    }

    private Encoded<D> compare(Object data, ExactData stored) {
        var copy = readAgain(stored);
        return new Encoded<>(stored, copy, json.differences(data, copy));
    }

    /// Returns the result of `exact`, or of `plain` if that fails. A setter may reject a null that its class
    /// normally omits, and a deserializer may reject a value that is already decoded.
    private Encoded<D> firstThatWorks(Supplier<Encoded<D>> exact, Supplier<Encoded<D>> plain) {
        try {
            return exact.get();
        } catch (IllegalArgumentException e) {
            return plain.get();
        }
    }

    private D decode(ExactData stored, UnmatchedFields unmatched) {
        try {
            var tree = JsonValues.parse(stored.json());
            stored.types().forEach((pointer, name) -> restore(tree, JsonPointer.compile(pointer), name, unmatched));
            return type.cast(json.read(migrated(tree), type, stored.isLegacy(), unmatched));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(describe(e), e);
        }
    }

    private void restore(JsonNode tree, JsonPointer at, String className, UnmatchedFields unmatched) {
        var hinted = TypeHints.resolve(className, type)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the stored value's class %s is missing, or is not a supported value type"
                                .formatted(className)));
        TypeHints.replace(tree, at, json.read(tree.requiredAt(at), hinted, false, unmatched));
    }

    private SchemaChange load(ExactData stored) {
        var unmatched = new UnmatchedFields();
        var data = decode(stored, unmatched);
        return new SchemaChange(json, migrated(JsonValues.parse(stored.json())), data, unmatched);
    }

    private JsonNode migrated(JsonNode tree) {
        if (tree instanceof ObjectNode object) {
            migrations.forEach(migration -> migration.accept(object));
        }
        return tree;
    }

    private static void reverseKeys(JsonNode tree) {
        tree.forEach(DataCodec::reverseKeys);
        if (tree instanceof ObjectNode object) {
            List.copyOf(object.propertyNames()).reversed().forEach(name -> object.set(name, object.remove(name)));
        }
    }

    private String describe(RuntimeException e) {
        return e instanceof JacksonException jackson
                ? StrictJson.describe(type.getSimpleName(), jackson)
                : Objects.requireNonNullElse(e.getMessage(), e.toString());
    }
}
