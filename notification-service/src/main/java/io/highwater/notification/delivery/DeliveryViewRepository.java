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
    /// The newest first.
    List<DeliveryView> find(Filter filter, int limit);

    /// How many are in this status.
    long count(DeliveryStatus status);

    /// What to look for; what is empty does not matter.
    ///
    /// @param statuses  any of these
    /// @param ids       any of these
    /// @param cause     part of the last attempt's cause, in any case
    /// @param since     only what was created then or later
    /// @param until     only what was created before
    /// @param type      event type, with or without version
    /// @param beforeSeq only deliveries older than the one of this number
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
