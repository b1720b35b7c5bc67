package io.highwater.outbox.internal.scheduling;

import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.erasure.Findings;
import java.util.Set;
import org.springframework.transaction.support.TransactionOperations;

/// Deletes the scheduled messages of a key, or with it as their name, and the operators' actions on them. A declared
/// schedule stays, because its content is in the code.
record ScheduledMessageEraser(ScheduledMessageTable table, TransactionOperations autoCommit) implements Eraser {
    private static final String DELETE = """
        WITH messages AS (
          DELETE FROM outbox_scheduled_message
          WHERE (%s OR name = ANY (:keys)) AND NOT declared /*[AND tenant = :tenant]*/ RETURNING row_id),
        actions AS (DELETE FROM outbox_scheduled_action WHERE row_id IN (SELECT row_id FROM messages))
        SELECT count(*) FROM messages\
        """.formatted(HAS_KEY);

    @Override
    public void erase(Set<String> keys, Findings findings) {
        table.validate();
        if (table.isCurrent()) {
            findings.erased(
                    "scheduled messages",
                    autoCommit.execute(_ -> table.sql(DELETE)
                            .param("keys", keys.toArray(String[]::new))
                            .query(Integer.class)
                            .single()));
        }
    }
}
