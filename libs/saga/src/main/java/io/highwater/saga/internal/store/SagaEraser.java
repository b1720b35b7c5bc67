package io.highwater.saga.internal.store;

import io.highwater.outbox.erasure.ErasureRefusedException;
import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.erasure.Findings;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.saga.SagaErased;
import io.highwater.saga.engine.SagaStatus;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Deletes the ended sagas of a key, with their timelines, elements and parked inputs.
///
/// Thread-safety: any thread.
public record SagaEraser(
        JdbcClient jdbc, Tables tables, TransactionOperations transactions, ApplicationEventPublisher events)
        implements Eraser {
    /// Includes the earlier sagas of a key that was reused. The order keeps two erasures from deadlocking.
    private static final String FIND = """
        SELECT saga_id, type, status FROM saga_instance WHERE saga_id = ANY (:ids || ARRAY(
          SELECT saga_id FROM unnest(:keys) AS wanted (key), LATERAL (
            SELECT saga_id FROM saga_instance WHERE business_key = wanted.key OR %s OFFSET 0) AS found))
        /*[AND tenant = :tenant]*/ ORDER BY saga_id\
        """.formatted(SagaColumns.HAD_KEY.replace(":key", "wanted.key"));

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private record Found(UUID id, String type, SagaStatus status) {}

    @Override
    public Collection<String> check(Set<String> keys) {
        return ended(FIND, keys).stream().map(UUID::toString).toList();
    }

    @Override
    public void erase(Set<String> keys, Findings findings) {
        transactions.executeWithoutResult(_ -> {
            var ids = ended(FIND + " FOR UPDATE", keys).toArray(UUID[]::new);
            var inputs = tables.sql(jdbc, """
                DELETE FROM saga_input WHERE (saga_id = ANY (:ids) OR business_key = ANY (:keys)
                  OR kind = 'UNREAD' AND message_key = ANY (:keys)) /*[AND tenant = :tenant]*/\
                """)
                    .param("ids", Stream.concat(Stream.of(ids), idsAmong(keys)).toArray(UUID[]::new))
                    .param("keys", keys.toArray(String[]::new))
                    .update();
            var sagas = jdbc.sql(
                            tables.in(
                                    "DELETE FROM saga_instance WHERE saga_id = ANY (:ids) RETURNING saga_id, type, business_key"))
                    .param("ids", ids)
                    .query(SagaErased.class)
                    .list();
            sagas.forEach(events::publishEvent);
            findings.erased("sagas", sagas.size());
            findings.erased("parked inputs of sagas", inputs);
        });
    }

    /// @throws ErasureRefusedException if one of the sagas has not ended
    private List<UUID> ended(String query, Set<String> keys) {
        var sagas = tables.sql(jdbc, query)
                .param("ids", idsAmong(keys).toArray(UUID[]::new))
                .param("keys", keys.toArray(String[]::new))
                .query((row, _) ->
                        new Found(row.getObject(1, UUID.class), row.getString(2), SagaStatus.valueOf(row.getString(3))))
                .list();
        for (var saga : sagas) {
            if (!saga.status().isFinal()) {
                throw new ErasureRefusedException(
                        "Nothing was erased, because the saga %s of the type %s is %s: wait for its end, or cancel it."
                                .formatted(saga.id(), saga.type(), saga.status()));
            }
        }
        return sagas.stream().map(Found::id).toList();
    }

    private static Stream<UUID> idsAmong(Set<String> keys) {
        return keys.stream().filter(ID.asMatchPredicate()).map(UUID::fromString);
    }
}
