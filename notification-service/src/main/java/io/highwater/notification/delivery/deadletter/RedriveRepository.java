package io.highwater.notification.delivery.deadletter;

import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import java.util.List;
import java.util.UUID;

/// Selects the dead letters of a redrive, and stores and lists redrives.
public interface RedriveRepository {
    /// Finds deliveries, the oldest first, and locks them until the transaction ends.
    List<Candidate> lock(Filter filter, int limit);

    /// Stores the order and makes its deliveries due one after the other, from the order's time on.
    void start(Redrive redrive, List<UUID> deliveries);

    /// The newest first.
    List<Redrive> latest(int limit);

    /// A delivery that may be redriven.
    ///
    /// @param redrives how often it was
    /// @param inFlight whether an attempt is being made right now
    record Candidate(UUID deliveryId, DeliveryStatus status, int redrives, boolean inFlight) {}
}
