package io.highwater.notification.delivery;

import java.time.Instant;

/// Lets polling jobs check for due deliveries with one query and without a transaction.
public interface DueDeliveries {
    /// Whether a delivery in this status is due at the given time, even if it is leased or blocked by an older one.
    ///
    /// Also true on a read-only server, such as a former primary that lacks the newer deliveries. The caller's
    /// write then fails, which makes the pool replace the connection.
    boolean exist(DeliveryStatus status, Instant time);
}
