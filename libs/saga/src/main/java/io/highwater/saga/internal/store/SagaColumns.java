package io.highwater.saga.internal.store;

import io.highwater.saga.store.StoredSaga;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;

/// Converts between values and the columns of `saga_instance`.
public final class SagaColumns {
    static final String SAGA = "saga_id, type, version, outline, business_key, data, state, traceparent, updated_at";

    /// The columns of [#SAGA], but with empty data for a saga with a `ForEach` step. That data contains the list,
    /// and most replies do not need it.
    static final String SAGA_WITHOUT_LISTS =
            SAGA.replace("data", "CASE WHEN outline LIKE '%[*]%' THEN '' ELSE data::text END AS data");

    public static final String SELECT_SAGA = "SELECT " + SAGA + " FROM saga_instance ";

    /// SQL condition that a saga has [released][SagaStore#releaseKey] the key `:key`. The range enables the index:
    /// ids begin with 0 for the next 500 years, and collations sort digits either one by one or as numbers.
    public static final String HAD_KEY =
            "business_key > :key || ' 0' AND business_key < :key || ' 999999999' AND business_key = :key || ' ' || saga_id";

    private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(u0000|.)");

    private SagaColumns() {}

    /// Maps a row of [#SELECT_SAGA].
    public static StoredSaga saga(ResultSet row, int number) throws SQLException {
        return saga(row, false);
    }

    static StoredSaga saga(ResultSet row, boolean hasParked) throws SQLException {
        var state = StateJson.read(row.getString("state"));
        var data = row.getString("data");
        var exact = state.exactData() == null ? null : state.exactData().toExactData();
        return new StoredSaga(
                row.getObject("saga_id", UUID.class),
                row.getString("type"),
                row.getInt("version"),
                row.getString("outline"),
                businessKey(row),
                data,
                state.toState(),
                row.getString("traceparent"),
                instant(row, "updated_at"),
                Objects.requireNonNullElse(state.replies(), Map.of()),
                hasParked,
                exact == null || data.isEmpty() ? exact : exact.checkedAgainst(data));
    }

    /// Returns the business key without the id that [SagaStore#releaseKey] appends.
    public static String businessKey(ResultSet row) throws SQLException {
        var key = row.getString("business_key");
        var suffix = " " + row.getString("saga_id");
        return key.endsWith(suffix) ? key.substring(0, key.length() - suffix.length()) : key;
    }

    public static Instant instant(ResultSet row, String column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    public static OffsetDateTime time(Instant time) {
        return time.atOffset(ZoneOffset.UTC);
    }

    /// Replaces NUL, which PostgreSQL rejects, so that a string from outside cannot block its saga.
    static String text(String text) {
        return text.replace('\0', '\uFFFD');
    }

    /// Replaces escaped NUL characters in JSON, which PostgreSQL rejects.
    static String json(String json) {
        return JSON_ESCAPE.matcher(json).replaceAll(escape -> escape.group(1).length() > 1 ? "\uFFFD" : "$0");
    }
}
