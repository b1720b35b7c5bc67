package io.highwater.outbox.participant;

import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.erasure.Findings;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.SagaStepTable;
import io.highwater.outbox.internal.schema.Tables;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Erases the stored replies of a key's sagas. The rows stay, so that a repeated command does not run its step again.
record ReplyEraser(JdbcClient jdbc, Tables tables, TransactionOperations autoCommit) implements Eraser {
    @Override
    public void erase(Set<String> keys, Findings findings) {
        if (new Catalog(jdbc, tables).versionOf(SagaStepTable.SCHEMA) == 0) {
            return; // With the starter, only a service that executes steps has the table.
        }
        var update = tables.sql(jdbc, """
            UPDATE saga_step SET reply = NULL, business_key = NULL
            WHERE (business_key = ANY (:keys) OR saga_id::text = ANY (:keys)) AND reply IS NOT NULL
              /*[AND tenant = :tenant]*/\
            """).param("keys", keys.toArray(String[]::new));
        findings.erased("stored replies", autoCommit.execute(_ -> update.update()));
    }
}
