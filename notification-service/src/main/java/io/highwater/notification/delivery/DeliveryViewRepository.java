package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/// Finds and counts deliveries for REST and metrics.
public interface DeliveryViewRepository {
    /// Returns the matching deliveries, newest first.
    List<DeliveryView> find(Filter filter, int limit);

    long count(DeliveryStatus status);

    /// Search criteria for deliveries. Empty ones are ignored, and a set matches any of its elements.
    ///
    /// @param cause a substring of the last attempt's cause, ignoring case
    /// @param since the earliest creation time, inclusive
    /// @param until the latest creation time, exclusive
    /// @param type the event type, with or without version
    /// @param beforeSeq the exclusive upper limit of the sequence number
    record Filter(
            Set<UUID> ids,
            Optional<String> userId,
            Optional<UUID> orderId,
            Set<DeliveryStatus> statuses,
            Optional<Channel> channel,
            Optional<String> cause,
            Optional<String> type,
            Optional<Instant> since,
            Optional<Instant> until,
            OptionalLong beforeSeq) {}
}
