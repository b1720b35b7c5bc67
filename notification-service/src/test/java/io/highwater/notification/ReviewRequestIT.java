package io.highwater.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.orders.ReviewRequested;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that a review request is delivered like an order event.
@Tag("full")
class ReviewRequestIT {
    private final Processes processes = Processes.RUNNING;
    private final Customer user = new Customer();

    @Test
    void aCustomerIsAskedOnce() {
        user.chooses(Customer.channels(user.number));
        var request = new ReviewRequested(user.order, user.id, Instant.now());
        var id = UUID.randomUUID().toString();

        processes.hear(request, id);
        processes.hear(request, id);

        user.awaitDeliveries("SMS SENT");
    }

    @Test
    void aCustomerWhoWasErasedSinceTheShipmentIsNotAsked() {
        var request = new ReviewRequested(user.order, user.id, Instant.now().minusSeconds(60));
        assertThat(processes.delete(user.preferences).statusCode()).isEqualTo(204);
        user.chooses(Customer.channels(user.number));

        processes.hear(request, UUID.randomUUID().toString());

        assertThat(user.deliveries()).isEmpty();
    }
}
