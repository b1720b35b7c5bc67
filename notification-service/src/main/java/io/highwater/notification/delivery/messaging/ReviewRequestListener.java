package io.highwater.notification.delivery.messaging;

import io.highwater.contracts.Topics;
import io.highwater.contracts.orders.ReviewRequested;
import io.highwater.notification.delivery.CustomerEvent;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.Envelope;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Sends review requests to customers.
@Component
@WorkerMode
@ConditionalOnBooleanProperty("highwater.reviews.enabled")
public class ReviewRequestListener {
    private final DeliveryCreator deliveries;

    ReviewRequestListener(DeliveryCreator deliveries) {
        this.deliveries = deliveries;
    }

    /// Uses the shipment time as event time, so that a customer who was erased since the shipment is not notified.
    @KafkaListener(groupId = "notification-service", topics = Topics.REVIEW_REQUESTS)
    @Transactional
    public void handle(ReviewRequested request, Envelope envelope) {
        deliveries.create(
                new CustomerEvent(request, request.orderId(), request.userId(), request.shippedAt()), envelope);
    }
}
