package io.highwater.notification.delivery.deadletter;

import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import java.util.List;
import java.util.UUID;

/// Selects the dead letters of a redrive, and stores and lists redrives.
public interface RedriveRepository {
    /// Finds deliveries, oldest first, and locks them until the transaction ends.
    List<Candidate> lock(Filter filter, int limit);

    /// Stores the redrive and staggers the due times of its deliveries at its rate, starting at its time.
    void start(Redrive redrive, List<UUID> deliveries);

    /// Stores the discard, and ends its deliveries as undeliverable.
    void discard(Redrive discard, List<UUID> deliveries);

    /// Returns the redrives, newest first.
    List<Redrive> latest(int limit);

    /// A delivery that is selected for a redrive.
    ///
    /// @param redrives how often the delivery has been redriven
    /// @param inFlight whether an attempt is in progress
    record Candidate(UUID deliveryId, DeliveryStatus status, int redrives, boolean inFlight) {}
}
