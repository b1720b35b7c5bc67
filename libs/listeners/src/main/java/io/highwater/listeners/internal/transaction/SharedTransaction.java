package io.highwater.listeners.internal.transaction;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Keeps apart the handlers that share the current transaction: each begins with an empty persistence context, and its
/// synchronizations run in the scope of its own message.
///
/// Thread-safety: the transaction's thread.
public final class SharedTransaction {
    /// The synchronizations that need no wrapper: those from before the first handler, and the wrappers themselves.
    private final Set<TransactionSynchronization> settled =
            new HashSet<>(TransactionSynchronizationManager.getSynchronizations());

    /// The synchronizations that have a wrapper. As in Spring, one that is registered again is still called once.
    private final Set<TransactionSynchronization> wrapped = new HashSet<>();

    private SharedTransaction() {}

    /// Begins to share the current transaction, after the batch was prepared.
    public static SharedTransaction begin() {
        PersistenceContexts.flushAndClear();
        return new SharedTransaction();
    }

    /// Ends the work of a handler. Must be called in its message's scope, because a flush calls entity listeners.
    ///
    /// @param subject a description of the message, for the log
    /// @param scope runs a callback on the calling thread, with the handler's message as the current one
    public void endHandler(String subject, Executor scope) {
        wrapSynchronizations(subject, scope).forEach(MessageSynchronization::afterHandler);
        endCallback(subject, scope);
    }

    /// Writes what a handler or callback has changed, and wraps the synchronizations that it has registered.
    void endCallback(String subject, Executor scope) {
        PersistenceContexts.flushAndClear();
        wrapSynchronizations(subject, scope);
    }

    /// Replaces the synchronizations that are new since the last call. Spring can only replace all of them at once.
    ///
    /// @return the new wrappers, in the order in which Spring calls them
    private List<MessageSynchronization> wrapSynchronizations(String subject, Executor scope) {
        var wrappers = new ArrayList<MessageSynchronization>();
        var registered = TransactionSynchronizationManager.getSynchronizations();
        if (settled.containsAll(registered)) {
            return wrappers;
        }
        TransactionSynchronizationManager.clearSynchronization();
        TransactionSynchronizationManager.initSynchronization();
        for (var synchronization : registered) {
            if (settled.contains(synchronization)) {
                TransactionSynchronizationManager.registerSynchronization(synchronization);
            } else if (wrapped.add(synchronization)) {
                var wrapper = new MessageSynchronization(synchronization, subject, scope, this);
                settled.add(wrapper);
                wrappers.add(wrapper);
                TransactionSynchronizationManager.registerSynchronization(wrapper);
            }
        }
        return wrappers;
    }
}
