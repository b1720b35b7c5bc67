package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.decode.Delivery;
import io.highwater.listeners.internal.decode.TypedRoutes;
import io.highwater.listeners.internal.handle.Invoker;
import io.highwater.listeners.internal.transaction.HandlerTransaction;
import io.highwater.listeners.internal.transaction.HandlerTransactionResolver;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.schema.SetupException;
import java.util.Optional;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;

/// Calls a [Receiver] in the transaction that its `handle` method declares.
public record ReceiverInvoker(Receiver receiver, HandlerTransaction transaction) implements Invoker {
    public static ReceiverInvoker of(Receiver receiver, HandlerTransactionResolver transactions) {
        var type = AopUtils.getTargetClass(receiver);
        var handle = ClassUtils.getMethod(Receiver.class, "handle", Object.class, Envelope.class);
        var name = type.getSimpleName() + ".handle(Object, Envelope)";
        if (HandlerTransactionResolver.isAsync(handle, type)) {
            throw new SetupException(
                    "The receiver %s is @Async, so its message would count as handled before its work is done. Remove @Async."
                            .formatted(name));
        }
        return new ReceiverInvoker(receiver, transactions.resolve(name, handle, type, TypedRoutes.isOnce(receiver)));
    }

    @Override
    public void invoke(Delivery delivery) {
        try {
            receiver.handle(delivery.payload(), delivery.envelope());
        } catch (Exception e) { // Kotlin throws checked exceptions undeclared.
            if (!transaction.commitsDespite(e)) {
                throw e;
            }
            transaction.logIgnored(e);
        }
    }

    @Override
    public Optional<HandlerTransaction> transactionOf(Delivery delivery) {
        return Optional.of(transaction);
    }
}
