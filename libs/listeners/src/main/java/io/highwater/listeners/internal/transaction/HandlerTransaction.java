package io.highwater.listeners.internal.transaction;

import io.highwater.outbox.internal.transaction.TransactionHeartbeat;
import io.highwater.outbox.schema.SetupException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionTemplate;

/// The manager and attributes of one handler's transactions. The listener begins each transaction with them, because
/// the inbox row comes first, and the handler's own `@Transactional` then joins it. A handler that refuses to
/// join is followed by such a transaction instead.
///
/// Thread-safety: immutable.
public final class HandlerTransaction {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerTransaction.class);

    private final String handler;
    private final TransactionTemplate template;
    private final TransactionAttribute rollbackRules;
    private final boolean enclosesHandler;

    /// @param handler the method's name, for messages
    HandlerTransaction(String handler, PlatformTransactionManager manager, TransactionAttribute declared) {
        this.handler = handler;
        this.template = new TransactionTemplate(manager, declared);
        this.template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRED);
        this.template.setName(TransactionHeartbeat.LIBRARY_TRANSACTION);
        this.rollbackRules = rollbackRulesOf(declared);
        this.enclosesHandler = declared.getPropagationBehavior() != TransactionDefinition.PROPAGATION_NOT_SUPPORTED
                && declared.getPropagationBehavior() != TransactionDefinition.PROPAGATION_NEVER;
    }

    /// Adds a last rule that rolls back. Spring would commit after a checked exception, but a committed inbox row
    /// rules out a retry, so an `IOException` would lose the message.
    private static TransactionAttribute rollbackRulesOf(TransactionAttribute declared) {
        var rules = new ArrayList<>(
                declared instanceof RuleBasedTransactionAttribute own ? own.getRollbackRules() : List.of());
        rules.add(new RollbackRuleAttribute(Throwable.class));
        return new RuleBasedTransactionAttribute(TransactionDefinition.PROPAGATION_REQUIRED, rules);
    }

    /// Whether the handler runs in this transaction. With `NOT_SUPPORTED` or `NEVER`, it runs before it.
    public boolean enclosesHandler() {
        return enclosesHandler;
    }

    /// @throws SetupException if the handler runs without a transaction, which a batch needs
    public void requireBatchable() {
        if (!enclosesHandler) {
            throw new SetupException(("The typed listener %s runs without a transaction, so it cannot share one"
                            + " with a batch. Take one message in each call, and do not implement PreparesBatches.")
                    .formatted(handler));
        }
    }

    TransactionTemplate template() {
        return template;
    }

    /// Whether `noRollbackFor` covers the handler's exception, so that its message takes effect all the same. It cannot
    /// if a service has marked the current transaction as rollback-only.
    public boolean commitsDespite(Exception thrown) {
        return !rollbackRules.rollbackOn(thrown)
                && RollbackCause.current().flatMap(RollbackCause::failure).isEmpty();
    }

    /// Logs an exception for which [#commitsDespite] is true, and which no error handler has taken.
    public void logIgnored(Exception thrown) {
        LOG.warn("{} threw an exception that is in its noRollbackFor, so its message is not retried", handler, thrown);
    }

    /// Requires the same manager, isolation, timeout and read-only flag of handlers that share batches.
    ///
    /// @throws SetupException if two differ
    public static void requireShareable(List<HandlerTransaction> handlers) {
        var first = handlers.getFirst();
        for (var other : handlers) {
            other.requireBatchable();
            if (!other.template.equals(first.template)) {
                throw new SetupException(("The typed listeners %s and %s differ in their @Transactional, but share the"
                                + " transaction of a batch. Make them alike, or do not implement PreparesBatches.")
                        .formatted(first, other));
            }
        }
    }

    /// Returns the handler's name.
    @Override
    public String toString() {
        return handler;
    }
}
