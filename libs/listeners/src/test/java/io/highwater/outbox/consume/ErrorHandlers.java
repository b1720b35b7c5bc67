package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.failure.DeliveryFailures;
import io.highwater.outbox.consume.internal.failure.RetryPolicies;
import io.highwater.outbox.consume.internal.failure.RetryPolicy;
import io.micrometer.core.instrument.Metrics;
import java.util.Map;

/// Error handlers for the containers that tests assemble themselves.
final class ErrorHandlers {
    private ErrorHandlers() {}

    static DeliveryFailures withAttempts(int attempts) {
        var policies = new RetryPolicies(new RetryPolicy(attempts), Map.of());
        return new DeliveryFailures(policies, Metrics.globalRegistry, _ -> {}, _ -> {});
    }
}
