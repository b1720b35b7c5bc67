package io.highwater.listeners.internal.transaction;

import java.util.concurrent.Executor;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// A synchronization of one message in a [SharedTransaction]. It runs in that message's scope, and its failure after
/// the commit does not make Spring skip the callbacks of the other messages.
final class MessageSynchronization implements TransactionSynchronization {
    private final TransactionSynchronization delegate;
    private final String subject;
    private final Executor scope;
    private final SharedTransaction transaction;
    private boolean hasRunBeforeCommit;

    MessageSynchronization(
            TransactionSynchronization delegate, String subject, Executor scope, SharedTransaction transaction) {
        this.delegate = delegate;
        this.subject = subject;
        this.scope = scope;
        this.transaction = transaction;
    }

    /// Calls a `BEFORE_COMMIT` event listener now, while the entities in its event are still managed. Any other
    /// synchronization waits for the commit, because it may collect the work of later handlers too.
    void afterHandler() {
        // Spring's class for these listeners is not public.
        if (delegate.getClass().getPackageName().equals(TransactionalEventListener.class.getPackageName())) {
            hasRunBeforeCommit = true;
            delegate.beforeCommit(TransactionSynchronizationManager.isCurrentTransactionReadOnly());
        }
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (!hasRunBeforeCommit) {
            scope.execute(() -> {
                delegate.beforeCommit(readOnly);
                transaction.endCallback(subject, scope);
            });
        }
    }

    @Override
    public void afterCommit() {
        scope.execute(() -> {
            try {
                delegate.afterCommit();
            } catch (Exception | StackOverflowError | AssertionError e) {
                ListenerTransactions.logFailedCallback(subject, e);
            }
        });
    }

    @Override
    public void afterCompletion(int status) {
        scope.execute(() -> delegate.afterCompletion(status));
    }

    @Override
    public void beforeCompletion() {
        delegate.beforeCompletion();
    }

    @Override
    public int getOrder() {
        return delegate.getOrder();
    }

    @Override
    public void suspend() {
        delegate.suspend();
    }

    @Override
    public void resume() {
        delegate.resume();
    }

    @Override
    public void flush() {
        delegate.flush();
    }

    @Override
    public void savepoint(Object savepoint) {
        delegate.savepoint(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        delegate.savepointRollback(savepoint);
    }
}
