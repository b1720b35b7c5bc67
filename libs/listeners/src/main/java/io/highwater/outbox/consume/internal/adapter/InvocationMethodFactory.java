package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.endpoint.AsyncResults;
import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.kafka.listener.adapter.AdapterUtils;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.support.MessageHandlerMethodFactory;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/// Creates the handler methods of a typed listener. They can accept the [Envelope], and block until an asynchronous
/// result is complete. An argument resolver is not used, because it would replace the application's own.
///
/// @param usual the application's handler method factory
/// @param defersFailures whether an exception is withheld from the adapter, whose error handler would swallow it before
///     the transaction is rolled back
record InvocationMethodFactory(MessageHandlerMethodFactory usual, boolean defersFailures)
        implements MessageHandlerMethodFactory {

    @Override
    public InvocableHandlerMethod createInvocableHandlerMethod(Object bean, Method method) {
        var isFireAndForget = new ListenerMethod(method, AopUtils.getTargetClass(bean)).isFireAndForgetOn(bean);
        var handler = usual.createInvocableHandlerMethod(isFireAndForget ? withoutAsync((Advised) bean) : bean, method);
        return new InvocableHandlerMethod(handler) {
            @Override
            public @Nullable Object invoke(Message<?> message, @Nullable Object... provided) throws Exception {
                return call(handler, message, provided);
            }
        };
    }

    private @Nullable Object call(InvocableHandlerMethod handler, Message<?> message, @Nullable Object[] provided)
            throws Exception {
        var invocation = invocationAmong(provided);
        if (invocation.earlierFailure != null) {
            throw invocation.earlierFailure;
        }
        var delivery = invocation.deliveries.getFirst();
        @Nullable Object[] arguments = Arrays.copyOf(provided, provided.length + 2);
        arguments[provided.length] = delivery.envelope();
        // The adapter misses a ConsumerRecordMetadata parameter that follows a parameter of an unknown type.
        arguments[provided.length + 1] = AdapterUtils.buildConsumerRecordMetadata(delivery.record());
        try {
            return AsyncResults.await(handler.invoke(message, arguments));
        } catch (Exception e) {
            if (invocation.commitsDespite(e) || !defersFailures) {
                throw e;
            }
            invocation.failed(e);
            return null;
        }
    }

    private static Invocation invocationAmong(@Nullable Object[] arguments) {
        for (var argument : arguments) {
            if (argument instanceof Invocation invocation) {
                return invocation;
            }
        }
        throw new IllegalStateException("a typed listener was called without its container");
    }

    /// Returns a copy of the proxy without the `@Async` advice.
    private static Object withoutAsync(Advised bean) {
        var proxies = new ProxyFactory(bean.getProxiedInterfaces());
        proxies.setTargetSource(bean.getTargetSource());
        proxies.setProxyTargetClass(AopUtils.isCglibProxy(bean));
        proxies.setExposeProxy(bean.isExposeProxy());
        Stream.of(bean.getAdvisors())
                .filter(advisor -> !(advisor instanceof AsyncAnnotationAdvisor))
                .forEach(proxies::addAdvisor);
        return proxies.getProxy(bean.getClass().getClassLoader());
    }
}
