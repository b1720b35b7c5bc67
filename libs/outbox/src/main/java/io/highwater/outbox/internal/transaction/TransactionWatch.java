package io.highwater.outbox.internal.transaction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Tracks whether the transactions of the application's transaction managers have ended. During after-commit callbacks,
/// Spring still reports the transaction as active. A synchronization registered at the start detects the commit.
///
/// Thread-safety: any thread.
public final class TransactionWatch implements BeanPostProcessor {
    /// The state of each transaction, keyed by its connection holder, which no other transaction shares.
    private final Map<ConnectionHolder, State> states = Collections.synchronizedMap(new WeakHashMap<>());

    private final List<BiConsumer<TransactionExecution, ConnectionHolder>> observers = new CopyOnWriteArrayList<>();
    private volatile boolean usesJta;

    enum State {
        OPEN,
        ENDED,
        /// The connection was not bound by a transaction manager bean.
        UNKNOWN
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof JtaTransactionManager) {
            usesJta = true;
        } else if (bean instanceof AbstractPlatformTransactionManager manager) {
            // Copies the list, because the application may have set an unmodifiable one.
            var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.addFirst(new Beginning());
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    /// @param observer receives each new transaction and its connection, on its thread; must not throw
    void onBegin(BiConsumer<TransactionExecution, ConnectionHolder> observer) {
        observers.add(observer);
    }

    State stateOf(ConnectionHolder connection) {
        return states.getOrDefault(connection, State.UNKNOWN);
    }

    /// Returns whether JTA is used. Data sources then enlist themselves, and Spring cannot report which ones have.
    boolean usesJta() {
        return usesJta;
    }

    private List<ConnectionHolder> newConnections() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(ConnectionHolder.class::isInstance)
                .map(ConnectionHolder.class::cast)
                .filter(connection -> !states.containsKey(connection))
                .toList();
    }

    /// Identifies a transaction's connection as the one that is bound to the thread while the transaction begins.
    private final class Beginning implements TransactionExecutionListener {
        @Override
        public void beforeBegin(TransactionExecution transaction) {
            newConnections().forEach(connection -> states.put(connection, State.UNKNOWN));
        }

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null
                    && transaction.isNewTransaction()
                    && TransactionSynchronizationManager.isSynchronizationActive()) {
                for (var connection : newConnections()) {
                    states.put(connection, State.OPEN);
                    TransactionSynchronizationManager.registerSynchronization(
                            new End(() -> states.put(connection, State.ENDED)));
                    observers.forEach(observer -> observer.accept(transaction, connection));
                }
            }
        }
    }

    private record End(Runnable note) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            note.run();
        }

        @Override
        public void afterCompletion(int status) {
            note.run();
        }
    }
}
