package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.transaction.HandlerTimeout;
import java.util.function.Supplier;
import org.springframework.kafka.listener.ListenerExecutionFailedException;

/// Calls a filter or an interceptor under the handler timeout. The consumer is kept in its group during the call, so a
/// hook that hangs would otherwise block its partitions unnoticed.
///
/// @param hook the name of the filter or interceptor, for health details and error messages
record HookInvoker(HandlerTimeout timeout, String group, String hook) {
    <T> T call(Supplier<T> work) {
        try {
            return timeout.call(group, hook, work);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) { // Kotlin throws checked exceptions undeclared, which would fail the whole poll.
            throw new ListenerExecutionFailedException(hook + " threw an exception", e);
        }
    }

    void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }
}
