package io.highwater.outbox.consume;

import io.highwater.outbox.CurrentMessage;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.support.MessageHandlerMethodFactory;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;

/// Lets the methods of typed listeners ask for the [Envelope]. A resolver would replace the application's own.
///
/// @param usual the application's way to call the methods of listeners
record EnvelopeArgument(MessageHandlerMethodFactory usual) implements MessageHandlerMethodFactory {
    @Override
    public InvocableHandlerMethod createInvocableHandlerMethod(Object bean, Method method) {
        var handler = usual.createInvocableHandlerMethod(bean, method);
        return new InvocableHandlerMethod(handler) {
            @Override
            public @Nullable Object invoke(Message<?> message, @Nullable Object... provided) throws Exception {
                @Nullable Object[] withEnvelope = Arrays.copyOf(provided, provided.length + 1);
                withEnvelope[provided.length] = CurrentMessage.get().orElseThrow();
                return handler.invoke(message, withEnvelope);
            }
        };
    }
}
