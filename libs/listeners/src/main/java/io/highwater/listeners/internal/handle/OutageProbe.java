package io.highwater.listeners.internal.handle;

import io.highwater.kafka.internal.ClusterProbe;
import io.highwater.listeners.internal.retry.Causes;
import io.highwater.listeners.internal.transaction.ListenerTransactions;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.schema.SetupException;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.springframework.transaction.TransactionTimedOutException;

/// Distinguishes an outage from a message's own failure by probing the servers. The exception is not enough: a message
/// can cause a timeout or a lost connection, and a handler can hide an outage behind its own exception.
///
/// Thread-safety: any thread.
public record OutageProbe(ListenerTransactions transactions, Inbox inbox, ClusterProbe cluster, Tenancy tenancy) {
    private static final String DISK_FULL = "53100";

    /// Whether an outage explains a handler's exception. Must be called outside a transaction.
    public boolean explains(String group, RuntimeException thrown) {
        return isCertain(thrown)
                || !tenancy.isStillReachable()
                || databaseIsDown(group)
                || (isFromKafka(thrown) && clusterIsDown());
    }

    /// Whether a failure that no message can have caused indicates an outage.
    public static boolean isUnavailability(RuntimeException thrown) {
        return thrown instanceof SetupException
                || thrown instanceof TransactionTimedOutException
                || (Failure.of(thrown) == Failure.INFRASTRUCTURE && !Failure.isSerializationFailure(thrown));
    }

    /// Detects outages that a probe can miss. On a full disk, the probe's row may still fit into an existing page.
    private static boolean isCertain(RuntimeException thrown) {
        return Causes.causes(thrown)
                .anyMatch(cause -> cause instanceof NotEnoughReplicasException
                        || (cause instanceof SQLException sql && DISK_FULL.equals(sql.getSQLState())));
    }

    /// Probes the database with a write, because a former primary still serves queries.
    private boolean databaseIsDown(String group) {
        try {
            transactions.execute(group, "a probe of the database", transaction -> {
                inbox.accept(group, List.of(UUID.randomUUID().toString()));
                transaction.setRollbackOnly();
            });
            return false;
        } catch (RuntimeException e) {
            return isUnavailability(e);
        }
    }

    private static boolean isFromKafka(RuntimeException thrown) {
        return Causes.causes(thrown).anyMatch(KafkaException.class::isInstance);
    }

    private boolean clusterIsDown() {
        try {
            return cluster.connectionComplaint().isPresent();
        } catch (InterruptedException e) { // the application is stopping, which is not the message's failure
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
