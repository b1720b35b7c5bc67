package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.channel.DeliveryReceiptListener;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.delivery.Delivery;
import io.highwater.notification.delivery.DeliveryRepository;
import io.highwater.notification.delivery.RetryPolicy;
import io.highwater.outbox.AfterCommit;
import java.time.Clock;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Applies a provider's delivery receipt to its delivery. A reported failure is handled like a rejected call: the
/// delivery is retried, falls back to the user's next channel, or is parked.
@Service
class DeliveryReceiptHandler implements DeliveryReceiptListener {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryReceiptHandler.class);

    private final DeliveryRepository deliveries;
    private final DeliveryFailureHandler failures;
    private final RetryPolicy retries;
    private final Clock clock;

    DeliveryReceiptHandler(
            DeliveryRepository deliveries, DeliveryFailureHandler failures, RetryPolicy retries, Clock clock) {
        this.deliveries = deliveries;
        this.failures = failures;
        this.retries = retries;
        this.clock = clock;
    }

    @Override
    @Transactional
    public void onReceipt(UUID deliveryId, int attempt, SendResult result) {
        deliveries.findForUpdate(deliveryId).ifPresent(delivery -> apply(delivery, attempt, result));
    }

    private void apply(Delivery delivery, int attempt, SendResult result) {
        var before = delivery.status();
        var meaning = failures.reclassify(result, delivery.notification());
        if (delivery.onReceipt(attempt, meaning, clock.instant(), retries)) {
            if (delivery.status() != before) {
                failures.handle(delivery);
            }
            logAfterCommit(delivery, result);
        }
    }

    private static void logAfterCommit(Delivery delivery, SendResult result) {
        var news = AttemptLogger.lastAttempt(delivery);
        var level = AttemptLogger.level(delivery);
        try (var _ = MDC.putCloseable(
                "correlationId", delivery.notification().orderId().toString())) {
            AfterCommit.run(() -> LOG.atLevel(level)
                    .addKeyValue("deliveryId", delivery.getId())
                    .addKeyValue("result", result)
                    .log("the provider reports: {}", news));
        }
    }
}
