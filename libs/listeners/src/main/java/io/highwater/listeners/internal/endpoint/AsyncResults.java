package io.highwater.listeners.internal.endpoint;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.publisher.Flux;

/// Waits for the asynchronous result of a handler: a future, or any reactive type that Spring supports. A Kotlin
/// `suspend` function arrives as a `Mono`.
public final class AsyncResults {
    private AsyncResults() {}

    static boolean isAsync(Class<?> type) {
        return Future.class.isAssignableFrom(type)
                || CompletionStage.class.isAssignableFrom(type)
                || (type != void.class
                        && ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null);
    }

    /// Returns the value of an asynchronous result, the last value of a stream, and any other result unchanged.
    ///
    /// @throws Exception the result's failure, or an `InterruptedException` after cancelling the result
    public static @Nullable Object await(@Nullable Object result) throws Exception {
        return switch (result) {
            case null -> null;
            case CompletionStage<?> stage -> get(stage.toCompletableFuture());
            case Future<?> future -> get(future);
            default -> {
                var adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass());
                yield adapter == null ? result : get(LastValue.of(adapter, result));
            }
        };
    }

    private static @Nullable Object get(Future<?> future) throws Exception {
        try {
            // A suspend function may itself return a stream, which nothing else would subscribe to.
            return await(future.get());
        } catch (InterruptedException e) {
            future.cancel(true);
            throw e;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /// A separate class, so that it is loaded only in applications that have Reactor.
    private static final class LastValue {
        static Future<?> of(ReactiveAdapter adapter, Object source) {
            return Flux.from(adapter.toPublisher(source)).takeLast(1).next().toFuture();
        }
    }
}
