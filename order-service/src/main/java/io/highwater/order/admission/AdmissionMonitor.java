package io.highwater.order.admission;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/// Reports refused orders with a counter, and logs when an overload begins and ends. During an overload, the health
/// component `admission` has the status `REFUSING`. The service itself stays up and ready.
///
/// Thread-safety: any thread.
@Component("admissionHealthIndicator")
class AdmissionMonitor implements HealthIndicator {
    /// Time without a refusal that ends an overload, during which admitted and refused orders alternate.
    static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionMonitor.class);

    private final Counter total;
    private final InstantSource clock;
    private long inThisOverload;
    private Instant latest = Instant.MIN;
    private String cause = "";

    AdmissionMonitor(MeterRegistry meters, InstantSource clock) {
        this.total = Counter.builder("order.admission.refused")
                .description("new orders that were answered with 503 because of overload")
                .register(meters);
        this.clock = clock;
    }

    synchronized void add(String why) {
        total.increment();
        latest = clock.instant();
        cause = why;
        if (inThisOverload++ == 0) {
            LOG.warn("admission control begins to refuse orders: {}", why);
        }
    }

    synchronized void endIfQuiet() {
        if (inThisOverload > 0 && !clock.instant().isBefore(latest.plus(QUIET_PERIOD))) {
            LOG.info("admission control accepts all orders again; it has refused {}", inThisOverload);
            inThisOverload = 0;
        }
    }

    @Override
    public synchronized Health health() {
        return inThisOverload == 0
                ? Health.up().build()
                : Health.status("REFUSING")
                        .withDetail("cause", cause)
                        .withDetail("refused", inThisOverload)
                        .build();
    }
}
