package io.highwater.notification.delivery;

import io.highwater.notification.channel.DeliveryReports;
import io.highwater.notification.channel.SendResult;
import io.highwater.outbox.AfterCommit;
import java.time.Clock;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Use case: a provider reports on a message that it took. If it could not deliver it, what follows is the same as if
/// it had refused the message: another attempt, the user's next channel, or an operator.
@Service
class HearReport implements DeliveryReports {
    private static final Logger LOG = LoggerFactory.getLogger(HearReport.class);

    private final Deliveries deliveries;
    private final Consequences consequences;
    private final RetryPolicy retries;
    private final Clock clock;

    HearReport(Deliveries deliveries, Consequences consequences, RetryPolicy retries, Clock clock) {
        this.deliveries = deliveries;
        this.consequences = consequences;
        this.retries = retries;
        this.clock = clock;
    }

    @Override
    @Transactional
    public void heard(UUID deliveryId, int attempt, SendResult result) {
        for (var delivery : deliveries.findForUpdate(new UUID[] {deliveryId})) {
            var before = delivery.status();
            var meaning = consequences.meaningOf(result, delivery.notice());
            if (delivery.onReport(attempt, meaning, clock.instant(), retries)) {
                if (delivery.status() != before) {
                    consequences.of(delivery);
                }
                tell(delivery, result);
            }
        }
    }

    private static void tell(Delivery delivery, SendResult result) {
        var news = AttemptLog.lastAttempt(delivery);
        var level = AttemptLog.level(delivery);
        try (var _ = MDC.putCloseable("orderId", delivery.notice().orderId().toString())) {
            AfterCommit.run(() -> LOG.atLevel(level)
                    .addKeyValue("deliveryId", delivery.getId())
                    .addKeyValue("result", result)
                    .log("the provider reports: {}", news));
        }
    }
}
