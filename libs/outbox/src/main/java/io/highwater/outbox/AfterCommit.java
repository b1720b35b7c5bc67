package io.highwater.outbox;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Runs a callback after the current transaction commits, such as logging or counting that a rollback would falsify.
public final class AfterCommit {
    private AfterCommit() {}

    /// Runs `tell` after the current transaction commits, or immediately if there is none. It does not run after a
    /// rollback. The callback sees the caller's MDC entries, such as the trace id and the correlation id.
    public static void run(Runnable tell) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            tell.run();
            return;
        }
        var keys = MDC.getCopyOfContextMap();
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                withKeys(keys, tell);
            }
        });
    }

    private static void withKeys(@Nullable Map<String, String> keys, Runnable tell) {
        var before = MDC.getCopyOfContextMap();
        put(keys);
        try {
            tell.run();
        } finally {
            put(before);
        }
    }

    private static void put(@Nullable Map<String, String> keys) {
        if (keys == null) {
            MDC.clear();
        } else {
            MDC.setContextMap(keys);
        }
    }
}
