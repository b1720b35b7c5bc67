package io.highwater.listeners.internal.transaction;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.transaction.interceptor.MethodRollbackEvent;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;

/// Passes the exceptions of `@Transactional` methods that have joined a listener's transaction to its [RollbackCause].
///
/// Thread-safety: any thread.
public final class RollbackCauseListener implements ApplicationListener<MethodRollbackEvent>, BeanPostProcessor {
    private final ApplicationEventPublisher application;

    public RollbackCauseListener(ApplicationEventPublisher application) {
        this.application = application;
    }

    @Override
    public void onApplicationEvent(MethodRollbackEvent event) {
        var transaction = event.getTransaction();
        if (transaction.hasTransaction() && !transaction.isNewTransaction() && !transaction.isNested()) {
            var method = ClassUtils.getQualifiedMethodName(event.getMethod());
            RollbackCause.current().ifPresent(cause -> cause.record(method, event.getFailure()));
        }
    }

    /// Returns false, because only the publishing thread has the transaction.
    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    /// Lets Spring Data's repositories publish the event too. Their interceptors are no beans, and have no publisher.
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised proxy) {
            for (var advisor : proxy.getAdvisors()) {
                if (advisor instanceof DefaultPointcutAdvisor
                        && advisor.getAdvice() instanceof TransactionInterceptor interceptor) {
                    interceptor.setApplicationEventPublisher(application);
                }
            }
        }
        return bean;
    }
}
