package io.highwater.notification.delivery.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.notifications.DeliveryFailed;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.mode.DeadLetterWorkerMode;
import io.highwater.outbox.AfterCommit;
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

    /// Schedules the retry; idempotent. The relay can read a commit from the WAL before other sessions see it, so
    /// the dead letter may arrive first. Reading for update waits for that transaction.
    @KafkaListener(groupId = "notification-dead-letter-worker", topics = Topics.NOTIFICATIONS_DLQ)
    @Transactional
    public void handle(DeliveryFailed failed) {
        deliveries
                .findForUpdate(failed.deliveryId())
                .ifPresentOrElse(
                        delivery -> scheduleRetry(delivery, failed),
                        () -> LOG.info("dead letter ignored: there is no delivery {}", failed.deliveryId()));
    }

    private static void scheduleRetry(Delivery delivery, DeliveryFailed failed) {
        var outcome = delivery.scheduleRetry(failed.notBefore())
                ? "taken from the dead letter queue"
                : "is " + delivery.status() + ", so its dead letter is ignored";
        AfterCommit.run(() -> LOG.atInfo()
                .addKeyValue("userId", failed.userId())
                .addKeyValue("deliveryId", failed.deliveryId())
                .addKeyValue("channel", failed.channel())
                .addKeyValue("attempt", failed.attempt())
                .addKeyValue("cause", failed.cause())
                .log("{} {}", delivery.notification().describe(), outcome));
    }
}
