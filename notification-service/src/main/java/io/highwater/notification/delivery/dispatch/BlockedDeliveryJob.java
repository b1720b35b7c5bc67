package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DueDeliveries;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.Outages;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Postpones deliveries that are blocked by an older one of their user, such as one in quiet hours or a dead letter.
/// Otherwise each dispatch cycle would read all of them before it reaches those that it can attempt.
@Component
@WorkerMode
class BlockedDeliveryJob {
    private static final int BATCH_SIZE = 200;

    /// Shorter waits are usually for an attempt in flight, and are not worth an update.
    private static final Duration USUAL_WAIT = Duration.ofSeconds(1);

    private final DeliveryRepository deliveries;
    private final DueDeliveries due;
    private final Clock clock;

    BlockedDeliveryJob(DeliveryRepository deliveries, DueDeliveries due, Clock clock) {
        this.deliveries = deliveries;
        this.due = due;
        this.clock = clock;
    }

    @Scheduled(fixedDelayString = "2s")
    void run() {
        Outages.skipDuringOutage(this::postpone);
    }

    private void postpone() {
        var now = clock.instant();
        if (!due.exist(DeliveryStatus.PENDING, now.minus(USUAL_WAIT))) {
            return;
        }
        var channels = Stream.of(Channel.values()).map(Channel::name).toArray(String[]::new);
        int postponed;
        do {
            postponed = deliveries.postponeBlocked(channels, now.minus(USUAL_WAIT), now, BATCH_SIZE);
        } while (postponed >= BATCH_SIZE / 2);
    }
}
