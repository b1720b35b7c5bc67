package io.highwater.saga.internal.store;

import io.highwater.outbox.internal.json.JsonValues;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// A saga's data, including the details that the column `data` loses: its type, jsonb, sorts the keys of maps, expands
/// exponents, and cannot hold a NUL.
///
/// @param json the JSON exactly as it was written
/// @param types the classes of values in untyped fields, such as a `Long` in a `Map<String, Object>`, by JSON pointer
/// @param isLegacy whether the application's own mapper wrote the JSON, as versions before 1.0.0 did
public record ExactData(String json, Map<String, String> types, boolean isLegacy) {
    /// The [StoredSaga#exactData] of a saga whose column `data` holds the data exactly.
    public static final ExactData IN_COLUMN = new ExactData("");

    /// The [StoredSaga#exactData] if the data is in [ExactDataRows]. Earlier releases ignore it as a mismatch.
    static final ExactData SET_ASIDE = new ExactData("null");

    public ExactData {
        types = Collections.unmodifiableMap(new TreeMap<>(types));
    }

    public ExactData(String json) {
        this(json, Map.of(), false);
    }

    /// Returns this, or [#IN_COLUMN] if the column was edited manually, because the column then takes precedence.
    ExactData checkedAgainst(String column) {
        return isPlaceholder() || matches(column) ? this : IN_COLUMN;
    }

    public boolean isPlaceholder() {
        return equals(IN_COLUMN) || equals(SET_ASIDE);
    }

    private boolean matches(String column) {
        return JsonValues.parse(SagaColumns.json(json)).equals(ExactData::compareScalars, JsonValues.parse(column));
    }

    private static int compareScalars(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? one.decimalValue().compareTo(other.decimalValue())
                : one.toString().compareTo(other.toString());
    }
}
