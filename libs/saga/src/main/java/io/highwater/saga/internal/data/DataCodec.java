package io.highwater.saga.internal.data;

import io.highwater.outbox.internal.json.Difference;
import io.highwater.outbox.internal.json.ExactReader;
import io.highwater.outbox.internal.json.JsonValues;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.internal.store.ExactData;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Serializes and deserializes the data of one definition, or a message that is stored with a saga. All failures are
/// [IllegalArgumentException]s that name the field.
///
/// Thread-safety: any thread.
public final class DataCodec<D> {
    /// Matches an exponent or a NUL, which `jsonb` does not preserve. A false match only costs storage space.
    private static final Pattern CHANGED_BY_JSONB = Pattern.compile("\\dE[-+]?\\d|\\\\u0000");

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

    /// Serializes data. Throws if the round trip loses a part of it, and warns if it changes a value.
    public Encoded<D> write(Object data) {
        var encoded = encode(data);
        var advice = "Use a record, a getter or @JsonTypeInfo, or mark the field @JsonIgnore"
                + (migrations.isEmpty() ? "" : "; and let migrateData leave current data as it is");
        encoded.differences().stream()
                .findFirst()
                .ifPresent(first -> json.report(
                        "a saga cannot store its data as it is: %s. %s".formatted(first, advice), first.isLoss()));
        return encoded;
    }

    /// Serializes data like [#write], and preserves the fields of the previous JSON that the class lacks.
    public ExactData update(ExactData previous, Object data) {
        var next = write(data).stored();
        var change = load(previous);
        return change.hasRemoved() ? new ExactData(change.withRemoved(next.json()), next.types(), false) : next;
    }

    /// Serializes a message as plain JSON. A round-trip difference only warns, as most are never read back.
    public String writeMessage(Object message) {
        var text = encode(message).stored().json();
        compare(message, new ExactData(text)).differences().stream()
                .findFirst()
                .ifPresent(first -> json.report("a saga cannot store a message as it is: " + first, false));
        return text;
    }

    /// Serializes data and compares the round trip. Throws only if Jackson cannot write or read it.
    public Encoded<D> encode(Object data) {
        try {
            Supplier<Encoded<D>> declared = () -> encode(data, json.declaredFields);
            var full = firstThatWorks(() -> encode(data, json.allFields), declared);
            var other = full.differences().isEmpty() ? full : firstThatWorks(declared, () -> full);
            return other.differences().isEmpty() ? other : full;
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "Jackson cannot write and read %s: %s".formatted(type.getSimpleName(), describe(e)), e);
        }
    }

    /// Migrates and reads data that any release has stored. Throws if a fraction would be truncated, or if a field
    /// was removed and another added, which counts as a rename. Other changed values cause a warning.
    public D read(ExactData stored) {
        return read(stored, true);
    }

    /// Reads a message like [#read], but only warns of changes, because the rules for payloads allow them.
    public D readMessage(String stored) {
        return read(new ExactData(stored), false);
    }

    private D read(ExactData stored, boolean refuses) {
        var change = load(stored);
        change.report(type.getSimpleName(), stored.isLegacy(), refuses);
        return type.cast(change.data());
    }

    /// Reads data that was already checked, without checking it again.
    public D readAgain(ExactData stored) {
        return decode(stored, new UnknownFields());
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

    private Encoded<D> encode(Object data, JsonMapper writer) {
        var text = writer.writeValueAsString(data);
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

    private D decode(ExactData stored, UnknownFields unknown) {
        try {
            var tree = JsonValues.parse(stored.json());
            stored.types().forEach((pointer, name) -> restore(tree, JsonPointer.compile(pointer), name, unknown));
            var data = json.read(migrated(tree), type, stored.isLegacy(), unknown);
            return type.cast(Objects.requireNonNull(data, "the JSON is null"));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(describe(e), e);
        }
    }

    private void restore(JsonNode tree, JsonPointer at, String className, UnknownFields unknown) {
        var hinted = TypeHints.resolve(className, type);
        if (hinted.isPresent()) {
            TypeHints.replace(tree, at, json.read(tree.requiredAt(at), hinted.get(), false, unknown));
        } else {
            json.report(
                    "a saga's stored %s is read as plain JSON, because that class is missing or is not a supported value type"
                            .formatted(className),
                    false);
        }
    }

    private SchemaChange load(ExactData stored) {
        var unknown = new UnknownFields();
        var data = decode(stored, unknown);
        return new SchemaChange(json, migrated(JsonValues.parse(stored.json())), data, unknown);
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

    private static String describe(RuntimeException e) {
        return e instanceof JacksonException jackson
                ? ExactReader.describe(jackson)
                : Objects.requireNonNullElse(e.getMessage(), e.toString());
    }
}
