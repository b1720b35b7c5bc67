package io.highwater.outbox.consume.internal.endpoint;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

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

    /// A separate class, so that it is loaded only in applications that have Reactive Streams.
    private static final class LastValue implements Subscriber<Object> {
        private final CompletableFuture<@Nullable Object> completion = new CompletableFuture<>();
        private volatile @Nullable Object last;

        static Future<?> of(ReactiveAdapter adapter, Object source) {
            var subscriber = new LastValue();
            adapter.toPublisher(source).subscribe(subscriber);
            return subscriber.completion;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // Cancelling a subscription does not fail.
        public void onSubscribe(Subscription subscription) {
            completion.whenComplete((value, failure) -> {
                if (completion.isCancelled()) {
                    subscription.cancel();
                }
            });
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Object value) {
            last = value;
        }

        @Override
        public void onError(Throwable failure) {
            completion.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            completion.complete(last);
        }
    }
}
