package io.highwater.saga.store;

import io.highwater.outbox.internal.json.JsonValues;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// A saga's data with all that the column `data` drops. As `jsonb`, that sorts the keys of maps, expands exponents,
/// and cannot hold a NUL.
///
/// @param json  as it was written
/// @param types by JSON pointer, the classes of values in fields that declare none: a `Long` in a `Map<String, Object>`
/// @param isLegacy whether the application's mapper has written it, as releases up to `a98b8572` do
public record ExactData(String json, Map<String, String> types, boolean isLegacy) {
    /// For [StoredSaga#exactData]: the column says it all.
    public static final ExactData IN_COLUMN = new ExactData("");

    /// For [StoredSaga#exactData]: it is among the [ExactDataRows]. Earlier releases find that it matches no column.
    static final ExactData SET_ASIDE = new ExactData("null");

    public ExactData {
        types = Collections.unmodifiableMap(new TreeMap<>(types));
    }

    public ExactData(String json) {
        this(json, Map.of(), false);
    }

    /// [#IN_COLUMN] when the column was changed by hand, because then the column counts.
    ExactData checkedAgainst(String column) {
        return isPlaceholder() || matches(column) ? this : IN_COLUMN;
    }

    boolean isPlaceholder() {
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
