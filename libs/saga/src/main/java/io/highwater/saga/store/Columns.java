package io.highwater.saga.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.UUID;

/// Between values and the columns of `saga_instance`.
final class Columns {
    static final String SELECT_SAGA = """
        SELECT saga_id, type, version, outline, business_key, data, state, traceparent, updated_at FROM saga_instance
        """;

    private Columns() {}

    /// A row of [#SELECT_SAGA].
    static StoredSaga saga(ResultSet row, int number) throws SQLException {
        return new StoredSaga(
                row.getObject("saga_id", UUID.class),
                row.getString("type"),
                row.getInt("version"),
                row.getString("outline"),
                row.getString("business_key"),
                row.getString("data"),
                StateJson.read(row.getString("state")),
                row.getString("traceparent"),
                instant(row, "updated_at"));
    }

    static Instant instant(ResultSet row, String column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    static OffsetDateTime time(Instant time) {
        return time.atOffset(ZoneOffset.UTC);
    }

    /// A reason may come from anybody, and must not stop its saga by the one character that PostgreSQL refuses.
    static String text(String text) {
        return text.replace('\0', '\uFFFD');
    }
}
