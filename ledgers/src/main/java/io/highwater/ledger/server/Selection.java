package io.highwater.ledger.server;

import io.highwater.ledger.LedgerJson;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/// The ledger entries that a request selects.
///
/// @param keys the keys to select; empty for all
/// @param after the exclusive lower bound of the keys; empty for none
public record Selection(List<String> keys, String after, int limit) {
    private static final JsonMapper COLUMNS = LedgerJson.MAPPER
            .rebuild()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    /// Reads the selected entries with one statement.
    ///
    /// @param query a query for all entries, with an indexed column `key` and the entry's fields in snake case
    /// @param keyType the SQL type of `key`
    public <E> List<E> read(JdbcClient jdbc, String query, String keyType, Class<E> entry) {
        var among = keys.isEmpty() ? "true" : "key = ANY (CAST(:keys AS %s[]))".formatted(keyType);
        var behind = after.isEmpty() ? "true" : "key > CAST(:after AS %s)".formatted(keyType);
        return jdbc.sql("SELECT to_json(entry) FROM (%s) AS entry WHERE %s AND %s ORDER BY key LIMIT :limit"
                        .formatted(query, among, behind))
                .param("keys", keys.toArray(String[]::new))
                .param("after", after)
                .param("limit", limit)
                .query((row, _) -> COLUMNS.readValue(row.getString(1), entry))
                .list();
    }
}
