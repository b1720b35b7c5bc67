package io.highwater.listeners.internal.transaction;

import io.highwater.outbox.schema.SetupException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.kafka.transaction.KafkaAwareTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.util.ClassUtils;

/// Reads the `@Transactional` of handlers, and refuses what cannot share a transaction with the inbox row. It extends
/// Spring's aspect, so that it chooses the same transaction manager.
///
/// Thread-safety: any thread.
public final class HandlerTransactionResolver extends TransactionAspectSupport {
    private final PlatformTransactionManager primary;
    private final TransactionAttributeSource attributes;
    private final List<HandlerTransaction> withOtherManagers = new CopyOnWriteArrayList<>();

    /// @param primary the manager for handlers without `@Transactional`
    public HandlerTransactionResolver(PlatformTransactionManager primary, BeanFactory beans) {
        this.primary = primary;
        this.attributes = beans.getBeanProvider(TransactionAttributeSource.class)
                .getIfUnique(() -> new AnnotationTransactionAttributeSource(false));
        setTransactionManager(beans.getBeanProvider(TransactionManagementConfigurer.class).stream()
                .findFirst()
                .map(TransactionManagementConfigurer::annotationDrivenTransactionManager)
                .orElse(primary));
        setBeanFactory(beans);
    }

    /// @param handler the method's name, for messages
    /// @param usesInbox whether the transaction writes an inbox row
    /// @throws SetupException if the method's `@Transactional` cannot be honoured
    public HandlerTransaction resolve(String handler, Method method, Class<?> beanType, boolean usesInbox) {
        var declared = attributes.getTransactionAttribute(method, beanType);
        if (declared == null) {
            return new HandlerTransaction(handler, primary, new DefaultTransactionAttribute());
        }
        var manager = managerOf(handler, declared, beanType);
        checkPropagation(handler, declared, manager);
        if (declared.isReadOnly() && usesInbox) {
            throw refusal(
                    handler,
                    "is @Transactional(readOnly = true), but its transaction writes the inbox. Give the method a"
                            + " @Transactional without readOnly, or @EveryDelivery");
        }
        // An @Async listener method without a result is kept on the listener's thread.
        if (method.getReturnType() != void.class && isAsync(method, beanType)) {
            throw refusal(
                    handler,
                    "is @Async and @Transactional, so its work would commit without the inbox row. Remove @Async");
        }
        var transaction = new HandlerTransaction(handler, manager, declared);
        if (!manager.equals(primary)) {
            withOtherManagers.add(transaction);
        }
        return transaction;
    }

    /// Checks that the managers which handlers have named are those of the inbox's data source. Needs the database.
    ///
    /// @throws SetupException if one is not
    public void checkManagers(ListenerTransactions transactions) {
        for (var transaction : withOtherManagers) {
            if (!transactions.coversInbox(transaction)) {
                throw foreignManager(transaction.toString());
            }
        }
    }

    private PlatformTransactionManager managerOf(String handler, TransactionAttribute declared, Class<?> beanType) {
        try {
            if (determineTransactionManager(declared, beanType) instanceof PlatformTransactionManager manager
                    && !(manager instanceof KafkaAwareTransactionManager)) {
                return manager;
            }
            throw foreignManager(handler);
        } catch (NoSuchBeanDefinitionException e) {
            throw refusal(handler, "names the transaction manager '%s', which is no bean".formatted(e.getBeanName()));
        }
    }

    private static void checkPropagation(
            String handler, TransactionAttribute declared, PlatformTransactionManager manager) {
        var propagation = Stream.of(Propagation.values())
                .filter(each -> each.value() == declared.getPropagationBehavior())
                .findFirst()
                .orElseThrow();
        var isSupported = switch (propagation) {
            case REQUIRED, SUPPORTS, MANDATORY, NOT_SUPPORTED, NEVER -> true;
            case NESTED ->
                manager instanceof AbstractPlatformTransactionManager own && own.isNestedTransactionAllowed();
            case REQUIRES_NEW -> false;
        };
        if (!isSupported) {
            throw refusal(
                    handler,
                    ("has the propagation %s, and so cannot join the transaction of its message. Remove the"
                                    + " propagation, because each message has a new transaction anyway")
                            .formatted(propagation));
        }
    }

    public static boolean isAsync(Method method, Class<?> beanType) {
        return AnnotatedElementUtils.hasAnnotation(ClassUtils.getMostSpecificMethod(method, beanType), Async.class)
                || AnnotatedElementUtils.hasAnnotation(beanType, Async.class);
    }

    private static SetupException foreignManager(String handler) {
        return refusal(
                handler,
                "has a transaction manager that is not one of the inbox's data source, so its work would commit"
                        + " without the inbox row. Move that @Transactional to a bean that it calls, and make that"
                        + " work idempotent");
    }

    private static SetupException refusal(String handler, String sentence) {
        return new SetupException("The typed listener %s %s.".formatted(handler, sentence));
    }
}
