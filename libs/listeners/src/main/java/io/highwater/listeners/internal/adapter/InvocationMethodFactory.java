package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.endpoint.AsyncResults;
import io.highwater.listeners.internal.handle.OpenMessage;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.adapter.AdapterUtils;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.support.MessageHandlerMethodFactory;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;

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
        var handler = usual.createInvocableHandlerMethod(bean, method);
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
        @Nullable Object[] arguments = Arrays.copyOf(provided, provided.length + 3);
        arguments[provided.length] = delivery.envelope();
        // The adapter misses a ConsumerRecordMetadata parameter that follows a parameter of an unknown type.
        arguments[provided.length + 1] = AdapterUtils.buildConsumerRecordMetadata(delivery.record());
        arguments[provided.length + 2] = OpenMessage.current().orElse(null);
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
}
