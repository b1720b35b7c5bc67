package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.transaction.HandlerTimeout;
import java.util.function.Supplier;
import org.springframework.kafka.listener.ListenerExecutionFailedException;

/// Calls a filter or an interceptor under the time limit of a handler. The consumer is kept in its group meanwhile, so
/// one that hangs would otherwise hold its partitions unnoticed.
///
/// @param hook its name, for health and errors
record HookInvoker(HandlerTimeout timeout, String group, String hook) {
    <T> T call(Supplier<T> work) {
        try {
            return timeout.call(group, hook, work);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) { // Kotlin does not declare these, and the container would blame the whole poll.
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
