package io.highwater.outbox.consume.internal.batch;

import io.highwater.outbox.consume.internal.failure.RetainingErrorHandler;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;

/// Defers the rest of a poll between two transactions, when `max-batch-time` has elapsed or the container stops.
///
/// Thread-safety: none.
public final class BatchLimit {
    /// When the rest of a poll can return to the consumer's queue, instead of getting further transactions.
    public enum Deferral {
        /// Never, because a Kafka transaction's commit bypasses the queue, and a container's interceptor treats
        /// all records that it has seen as handled.
        NEVER,
        /// Only at a stop, because the application's error handler controls the records after a failed one, and
        /// resets its attempt count whenever the listener returns.
        AT_STOP,
        ALWAYS;

        static Deferral of(AbstractMessageListenerContainer<?, ?> container) {
            if (hasTransactionManager(container.getContainerProperties()) || container.getBatchInterceptor() != null) {
                return NEVER;
            }
            return container.getCommonErrorHandler() instanceof RetainingErrorHandler errors
                            && !errors.seeksAfterHandling()
                    ? ALWAYS
                    : AT_STOP;
        }

        @SuppressWarnings("removal") // The container still uses getTransactionManager().
        private static boolean hasTransactionManager(ContainerProperties properties) {
            return properties.getKafkaAwareTransactionManager() != null || properties.getTransactionManager() != null;
        }
    }

    private final Duration maxTime;
    private final Deferral deferral;
    private final BooleanSupplier isStopping;
    private final LongSupplier nowNs;
    private OptionalLong startNs = OptionalLong.empty();

    public BatchLimit(Duration maxTime, Deferral deferral, BooleanSupplier isStopping, LongSupplier nowNs) {
        this.maxTime = maxTime;
        this.deferral = deferral;
        this.isStopping = isStopping;
        this.nowNs = nowNs;
    }

    /// Whether another transaction may begin. The first always may, so that each poll makes progress.
    boolean allowsTransaction(boolean hasFailures) {
        if (startNs.isEmpty()) {
            startNs = OptionalLong.of(nowNs.getAsLong());
            return true;
        }
        return switch (deferral) {
            case NEVER -> true;
            case AT_STOP -> hasFailures || !isStopping.getAsBoolean();
            case ALWAYS -> !isStopping.getAsBoolean() && hasTimeLeft();
        };
    }

    private boolean hasTimeLeft() {
        return Duration.ofNanos(nowNs.getAsLong() - startNs.getAsLong()).compareTo(maxTime) < 0;
    }
}
