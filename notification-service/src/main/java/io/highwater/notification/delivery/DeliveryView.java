package io.highwater.notification.delivery;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.highwater.notification.channel.Channel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The REST representation of a delivery.
///
/// @param seq the sequence number, in order of creation
/// @param type the type of the causing event, such as `OrderShipped.v1`
/// @param address the masked address
/// @param nextAttemptAt absent once the delivery has ended
/// @param redrives how often an operator has redriven the delivery
/// @param duplicatePossible whether the message was resent after an unknown outcome, so it may have arrived twice
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record DeliveryView(
        @JsonIgnore long seq,
        UUID deliveryId,
        UUID orderId,
        String userId,
        String eventId,
        String type,
        Channel channel,
        String address,
        DeliveryStatus status,
        List<Attempt> attempts,
        Instant createdAt,
        Optional<Instant> sentAt,
        Optional<Instant> nextAttemptAt,
        boolean duplicatePossible,
        int redrives) {}
