package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.transaction.HandlerTimeout;
import java.util.function.Supplier;
import org.springframework.kafka.listener.ListenerExecutionFailedException;

/// Calls a filter or an interceptor under the handler timeout. A hook that hangs would otherwise keep its worker.
///
/// @param hook the name of the filter or interceptor, for health details and error messages
record HookInvoker(HandlerTimeout timeout, String group, String hook) {
    <T> T call(Supplier<T> work) {
        try {
            return timeout.call(group, hook, work);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) { // Kotlin throws checked exceptions undeclared, which would end the worker.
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
