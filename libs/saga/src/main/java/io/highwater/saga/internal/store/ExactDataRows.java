package io.highwater.saga.internal.store;

import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.store.StoredSaga;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Stores a saga's [ExactData] in `saga_element` while elements are awaited. It is normally part of the state, but the
/// state is written for each element's reply, so it must not contain the list.
///
/// Thread-safety: any thread.
public record ExactDataRows(JdbcClient jdbc, Tables tables) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final TypeReference<Map<String, String>> TYPES = new TypeReference<>() {};

    /// Stores the exact data, and replaces it with [ExactData#SET_ASIDE]. The caller must hold the saga's lock.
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

    /// Undoes [#setAside] once the data is loaded. Without a lock, the saga may have ended and the row be deleted.
    public StoredSaga restore(StoredSaga saga) {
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
