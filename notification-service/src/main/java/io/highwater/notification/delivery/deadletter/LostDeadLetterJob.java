package io.highwater.notification.delivery.deadletter;

import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.DeliverySettings;
import io.highwater.notification.mode.DeadLetterWorkerMode;
import io.highwater.outbox.Outages;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Schedules the retry of failed deliveries whose dead letter never arrived, for example because the relay quarantined
/// it. Otherwise they would stay `DEAD_LETTERED` forever and block their user's later deliveries. A dead letter that
/// arrives afterwards is ignored.
@Component
@DeadLetterWorkerMode
class LostDeadLetterJob {
    private static final Logger LOG = LoggerFactory.getLogger(LostDeadLetterJob.class);

    private final DeliveryRepository deliveries;
    private final DeliverySettings settings;
    private final Clock clock;

    LostDeadLetterJob(DeliveryRepository deliveries, DeliverySettings settings, Clock clock) {
        this.deliveries = deliveries;
        this.settings = settings;
        this.clock = clock;
    }

    @Scheduled(fixedDelayString = "${highwater.notification.delivery.lost-scan:30s}")
    void run() {
        Outages.skipDuringOutage(this::scheduleRetries);
    }

    private void scheduleRetries() {
        var now = clock.instant();
        var scheduled = deliveries.scheduleRetriesDueBefore(now.minus(settings.lostAfter()), now);
        if (scheduled > 0) {
            LOG.atWarn()
                    .addKeyValue("deliveries", scheduled)
                    .log("scheduled the retry of {} deliveries whose dead letter never arrived", scheduled);
        }
    }
}
