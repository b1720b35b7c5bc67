package io.highwater.notification.delivery.deadletter;

import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryViewRepository;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import org.springframework.stereotype.Component;

/// Registers the gauge `notification.dlq.depth`, the number of dead letters by status, queried at each scrape.
@Component
class DeadLetterMetrics implements MeterBinder {
    private final DeliveryViewRepository views;

    DeadLetterMetrics(DeliveryViewRepository views) {
        this.views = views;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (var status : List.of(DeliveryStatus.DEAD_LETTERED, DeliveryStatus.RETRYING, DeliveryStatus.PARKED)) {
            Gauge.builder("notification.dlq.depth", views, source -> source.count(status))
                    .tag("status", status.name())
                    .register(registry);
        }
    }
}
