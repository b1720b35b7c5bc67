package io.highwater.notification.delivery.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.notifications.DeliveryFailed;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.mode.DeadLetterWorkerMode;
import io.highwater.outbox.AfterCommit;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Schedules the retry of each failed delivery on the dead letter topic.
@Component
@DeadLetterWorkerMode
public class DeadLetterListener {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterListener.class);

    private final DeliveryRepository deliveries;

    DeadLetterListener(DeliveryRepository deliveries) {
        this.deliveries = deliveries;
    }

    /// Harmless for a delivery whose retry is scheduled already. PostgreSQL shows a commit to the relay before it
    /// shows it to others, so the dead letter may be here first: reading for update waits for its transaction.
    @KafkaListener(groupId = "notification-dead-letter-worker", topics = Topics.NOTIFICATIONS_DLQ)
    @Transactional
    public void handle(DeliveryFailed failed) {
        var found = deliveries.findForUpdate(new UUID[] {failed.deliveryId()});
        if (found.isEmpty()) {
            LOG.info("dead letter ignored: there is no delivery {}", failed.deliveryId());
        }
        for (var delivery : found) {
            var outcome = delivery.scheduleRetry(failed.notBefore())
                    ? "taken from the dead letter queue"
                    : "is no open dead letter any more";
            AfterCommit.run(() -> LOG.atInfo()
                    .addKeyValue("userId", failed.userId())
                    .addKeyValue("deliveryId", failed.deliveryId())
                    .addKeyValue("channel", failed.channel())
                    .addKeyValue("attempt", failed.attempt())
                    .addKeyValue("cause", failed.cause())
                    .log("{} {}", delivery.notification().describe(), outcome));
        }
    }
}
