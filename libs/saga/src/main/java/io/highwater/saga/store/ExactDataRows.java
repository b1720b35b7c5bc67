package io.highwater.saga.store;

import io.highwater.outbox.schema.Tables;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Keeps a saga's [ExactData] in `saga_element` while elements are awaited. Its usual place is the state, but that is
/// written for the reply to each element, so it must not contain the list.
///
/// Thread-safety: any thread.
record ExactDataRows(JdbcClient jdbc, Tables tables) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final TypeReference<Map<String, String>> TYPES = new TypeReference<>() {};

    /// Returns the saga with [ExactData#SET_ASIDE] in its place. The caller has the saga locked.
    StoredSaga setAside(StoredSaga saga) {
        var exact = saga.exactData();
        if (exact == null || exact.isPlaceholder()) {
            return saga;
        }
        jdbc.sql(tables.in("""
            INSERT INTO saga_element (saga_id, step, position, value, types, has_reply) VALUES (?, '', 0, ?, ?, false)
            ON CONFLICT (saga_id, step, position) DO UPDATE SET value = excluded.value, types = excluded.types\
            """))
                .params(saga.id(), exact.json(), JSON.writeValueAsString(exact.types()))
                .update();
        return saga.with(saga.data(), ExactData.SET_ASIDE, saga.replies());
    }

    /// Undoes [#setAside] for a saga that has its data. Without a lock, the saga may have ended and lost the row.
    StoredSaga restore(StoredSaga saga) {
        if (!ExactData.SET_ASIDE.equals(saga.exactData())) {
            return saga;
        }
        var exact = jdbc.sql(tables.in("SELECT value, types FROM saga_element WHERE saga_id = ? AND step = ''"))
                .param(saga.id())
                .query((row, number) ->
                        new ExactData(row.getString("value"), JSON.readValue(row.getString("types"), TYPES), false))
                .optional()
                .orElse(ExactData.IN_COLUMN);
        return saga.with(saga.data(), exact.checkedAgainst(saga.data()), saga.replies());
    }
}
