package io.highwater.notification.channel.resilience;

import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.timelimiter.TimeLimiter;
import io.highwater.notification.channel.LookupResult;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.ProviderGateway.Call;
import io.highwater.notification.channel.SendResult;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.MDC;

/// Decorates one provider with, from the outside in, a bulkhead, a rate limiter, a circuit breaker and a time limiter.
/// The breaker wraps the time limiter, so that timeouts count as failures.
///
/// Thread-safety: any thread. The call itself runs on another thread, so that it can be abandoned on timeout.
final class ResilientProvider {
    /// How long the last failed call keeps a half-open provider marked as failing.
    private static final Duration MEMORY = Duration.ofMinutes(5);

    private final Provider provider;
    private final Bulkhead bulkhead;
    private final RateLimiter rateLimiter;
    private final CircuitBreaker circuitBreaker;
    private final TimeLimiter timeLimiter;
    private final ExecutorService callers;

    /// The time of the last call, by the circuit breaker's clock, if that call failed; otherwise empty.
    private volatile OptionalLong failedAt = OptionalLong.empty();

    ResilientProvider(
            Provider provider,
            Bulkhead bulkhead,
            RateLimiter rateLimiter,
            CircuitBreaker circuitBreaker,
            TimeLimiter timeLimiter,
            ExecutorService callers) {
        this.provider = provider;
        this.bulkhead = bulkhead;
        this.rateLimiter = rateLimiter;
        this.circuitBreaker = circuitBreaker;
        this.timeLimiter = timeLimiter;
        this.callers = callers;
    }

    /// A snapshot of the circuit breaker, bulkhead and limiters, for the health endpoint.
    ///
    /// @param failureRatePercent the failure rate of recent calls; -1 while there are too few calls
    /// @param failing see [ResilientProvider#isFailing]
    record Guards(
            String provider,
            CircuitBreaker.State circuitBreaker,
            float failureRatePercent,
            int callsUnderWay,
            int mostCallsUnderWay,
            int callsLeftThisSecond,
            long timeLimitMs,
            boolean failing) {}

    /// Whether the circuit is open, or half open after a recent failure. An open circuit becomes half open within
    /// seconds and stays so until there is a message to try, so that state alone does not indicate recovery.
    boolean isFailing() {
        return switch (circuitBreaker.getState()) {
            case OPEN, FORCED_OPEN -> true;
            case HALF_OPEN -> failedAt.stream().anyMatch(this::isRecent);
            case CLOSED, DISABLED, METRICS_ONLY -> false;
        };
    }

    private boolean isRecent(long timestamp) {
        return circuitBreaker.getCurrentTimestamp() - timestamp
                < circuitBreaker.getTimestampUnit().convert(MEMORY);
    }

    Guards guards() {
        var calls = bulkhead.getMetrics();
        return new Guards(
                provider.name(),
                circuitBreaker.getState(),
                circuitBreaker.getMetrics().getFailureRate(),
                calls.getMaxAllowedConcurrentCalls() - calls.getAvailableConcurrentCalls(),
                calls.getMaxAllowedConcurrentCalls(),
                rateLimiter.getMetrics().getAvailablePermissions(),
                timeLimit().toMillis(),
                isFailing());
    }

    Optional<String> validationError(String address) {
        return provider.validationError(address);
    }

    Duration settledAfter() {
        return provider.settledAfter();
    }

    Duration timeLimit() {
        return timeLimiter.getTimeLimiterConfig().getTimeoutDuration();
    }

    int capacity() {
        var calls = bulkhead.getMetrics().getMaxAllowedConcurrentCalls();
        var rate = rateLimiter.getMetrics().getAvailablePermissions();
        return switch (circuitBreaker.getState()) {
            case OPEN, FORCED_OPEN -> 0;
            case HALF_OPEN -> 1;
            case CLOSED, DISABLED, METRICS_ONLY -> Math.max(0, Math.min(calls, rate));
        };
    }

    Call send(OutboundMessage message, boolean inDoubt) {
        Supplier<SendResult> send = () -> sendInTime(message);
        return inBulkhead(inDoubt && !provider.channel().resentInDoubt() ? () -> ask(message, send) : send);
    }

    Call lookUp(OutboundMessage message) {
        return inBulkhead(() -> ask(message, () -> new SendResult.Permanent("the attempt in doubt did not go out")));
    }

    private Call inBulkhead(Supplier<SendResult> call) {
        if (!bulkhead.tryAcquirePermission()) {
            return new Call.NotPermitted("too many calls under way");
        }
        try {
            return ifPermitted(call);
        } finally {
            bulkhead.onComplete();
        }
    }

    private Call ifPermitted(Supplier<SendResult> call) {
        if (!rateLimiter.acquirePermission()) {
            return new Call.NotPermitted("rate limit reached");
        }
        if (!circuitBreaker.tryAcquirePermission()) {
            return new Call.NotPermitted("circuit breaker open");
        }
        var start = circuitBreaker.getCurrentTimestamp();
        var result = call.get();
        var end = circuitBreaker.getCurrentTimestamp();
        failedAt = isProvidersFault(result) ? OptionalLong.of(end) : OptionalLong.empty();
        circuitBreaker.onResult(end - start, circuitBreaker.getTimestampUnit(), result);
        return new Call.Answered(result);
    }

    /// Whether the circuit breaker counts the result as a failure. Recipient and configuration errors do not count.
    static boolean isProvidersFault(Object result) {
        return result instanceof SendResult.Retryable || result instanceof SendResult.Unknown;
    }

    private SendResult ask(OutboundMessage message, Supplier<SendResult> ifNotFound) {
        var answer = inTime(() -> provider.lookUp(message), LookupResult.CannotTell::new);
        return switch (answer) {
            case LookupResult.Found(String reference) -> new SendResult.Sent(reference);
            case LookupResult.Failed(SendResult result) -> result;
            case LookupResult.NotFound _ -> ifNotFound.get();
            case LookupResult.CannotTell(String cause) -> new SendResult.Unknown("still in doubt: " + cause);
        };
    }

    private SendResult sendInTime(OutboundMessage message) {
        var result = inTime(() -> provider.send(message), SendResult.Unknown::new);
        return result instanceof SendResult.Unknown unknown
                ? new SendResult.Unknown(unknown.cause(), provider.settledAfter())
                : result;
    }

    private <T> T inTime(Supplier<T> call, Function<String, T> withoutAnswer) {
        try {
            return timeLimiter.executeFutureSupplier(() -> callers.submit(withLogContext(call)));
        } catch (TimeoutException _) {
            return withoutAnswer.apply("no answer within " + timeLimit().toMillis() + " ms");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return withoutAnswer.apply("interrupted while waiting for the answer");
        } catch (Exception e) { // after any exception from an adapter, the outcome is unknown
            return withoutAnswer.apply(e.getClass().getSimpleName());
        }
    }

    /// Propagates the MDC to the call's thread, so that its log lines have the same trace and order ids.
    private static <T> Callable<T> withLogContext(Supplier<T> call) {
        var context = MDC.getCopyOfContextMap();
        return () -> {
            if (context != null) {
                MDC.setContextMap(context);
            }
            return call.get();
        };
    }
}
