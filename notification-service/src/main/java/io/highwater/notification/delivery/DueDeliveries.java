package io.highwater.notification.delivery;

import java.time.Instant;

/// Tells the jobs that poll whether they have anything to do, with one query and without a transaction.
public interface DueDeliveries {
    /// Whether a delivery in this status is due at that time. It may be leased, or wait behind another.
    ///
    /// Also true on a read-only server, such as a former primary that lacks the newer deliveries. The caller's
    /// write then fails, which makes the pool replace the connection.
    boolean exist(DeliveryStatus status, Instant time);
}
