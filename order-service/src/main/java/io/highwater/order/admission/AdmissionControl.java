package io.highwater.order.admission;

import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.highwater.outbox.Outages;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Decides whether a new order is admitted. Below the [OpenOrderLimit] every order is, and at the limit only an order
/// that gets a token from the [TokenBucket]. An admitted order then passes the [PlacementBulkhead].
///
/// Thread-safety: any thread.
@Component
@EnableConfigurationProperties(AdmissionSettings.class)
public class AdmissionControl {
    /// Maximum age of counted orders. Older ones need a repair or an operator, and must not exhaust the limit.
    private static final Duration COUNTED_FOR = Duration.ofMinutes(15);

    /// Refreshes per count while far below the limit, where a count every two seconds is enough.
    private static final int IDLE_REFRESHES_PER_COUNT = 4;

    private final AdmissionSettings settings;
    private final OpenOrderCounter openOrders;
    private final TokenBucket minRate;
    private final AdmissionMonitor monitor;
    private final Clock clock;
    private final OpenOrderLimit limit;
    private final PlacementBulkhead bulkhead;
    private int idleRefreshes;

    AdmissionControl(
            AdmissionSettings settings,
            OpenOrderCounter openOrders,
            TokenBucket minRate,
            AdmissionMonitor monitor,
            Clock clock,
            MeterRegistry meters,
            @Value("${spring.datasource.hikari.maximum-pool-size}") int connections) {
        this.settings = settings;
        this.openOrders = openOrders;
        this.minRate = minRate;
        this.monitor = monitor;
        this.clock = clock;
        this.limit = new OpenOrderLimit(settings.maxOpenOrders());
        this.bulkhead = new PlacementBulkhead(connections, clock);
        Gauge.builder("order.admission.open", limit::counted)
                .description("open orders of all instances that count towards the limit")
                .register(meters);
    }

    /// Runs `placement`, or throws an exception that Spring MVC maps to `503`. Must be called outside a
    /// transaction.
    ///
    /// @param isRepeated whether the request has a stored response; evaluated only before a refusal
    public <T> T admit(BooleanSupplier isRepeated, Supplier<T> placement) {
        if (!settings.enabled()) {
            return placement.get();
        }
        if (limit.tryBeginPlacement()) {
            try {
                return inBulkhead(isRepeated, placement);
            } finally {
                limit.endPlacement();
            }
        }
        if (isRepeated.getAsBoolean()) {
            return placement.get();
        }
        if (minRate.tryTake()) {
            return inBulkhead(isRepeated, placement);
        }
        throw refusal("the limit of " + settings.maxOpenOrders() + " open orders is reached");
    }

    /// Recounts the open orders. Keeps the last count while the database is down.
    @Scheduled(fixedDelayString = "500ms")
    synchronized void refresh() {
        monitor.endIfQuiet();
        if (limit.isFarAway() && idleRefreshes++ % IDLE_REFRESHES_PER_COUNT != 0) {
            return;
        }
        var oldest = clock.instant().minus(COUNTED_FOR);
        Outages.skipDuringOutage(() -> limit.recount(() -> openOrders.countPlacedSince(oldest)));
    }

    private <T> T inBulkhead(BooleanSupplier isRepeated, Supplier<T> placement) {
        try {
            return bulkhead.execute(placement);
        } catch (BulkheadFullException _) {
            if (isRepeated.getAsBoolean()) {
                return placement.get();
            }
            throw refusal("orders come faster than the database stores them");
        }
    }

    private OverloadException refusal(String cause) {
        monitor.add(cause);
        return new OverloadException();
    }
}
