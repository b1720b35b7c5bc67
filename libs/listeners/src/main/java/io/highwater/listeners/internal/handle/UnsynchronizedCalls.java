package io.highwater.listeners.internal.handle;

import static org.springframework.transaction.support.TransactionSynchronizationManager.clearSynchronization;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getSynchronizations;
import static org.springframework.transaction.support.TransactionSynchronizationManager.initSynchronization;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isSynchronizationActive;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;

/// Runs a `NOT_SUPPORTED` handler like code without any `@Transactional`. Spring gives such a method an empty
/// transaction, which would keep the connection of its first query until it returns, and so during its call. The
/// manager's `SYNCHRONIZATION_ON_ACTUAL_TRANSACTION` has the same effect, but for the whole application.
public final class UnsynchronizedCalls implements MethodInterceptor {
    private static final UnsynchronizedCalls INSTANCE = new UnsynchronizedCalls();

    private UnsynchronizedCalls() {}

    /// Adds this advice to a listener's proxy, inside that of `@Transactional`.
    public static void applyTo(Object bean) {
        if (bean instanceof Advised proxy && !proxy.isFrozen() && proxy.indexOf(INSTANCE) < 0) {
            proxy.addAdvice(INSTANCE);
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation method) throws Throwable {
        var isHandlerWithoutTransaction = OpenMessage.current()
                .filter(message -> !message.hasTransaction())
                .isPresent();
        if (!isHandlerWithoutTransaction || !isInUnusedEmptyTransaction()) {
            return method.proceed();
        }
        clearSynchronization();
        try {
            return method.proceed();
        } finally {
            initSynchronization();
        }
    }

    private static boolean isInUnusedEmptyTransaction() {
        return isSynchronizationActive()
                && !isActualTransactionActive()
                && getSynchronizations().isEmpty();
    }
}
