package io.highwater.contracts.orders;

import io.highwater.contracts.MessageType;
import java.time.Instant;
import java.util.UUID;

/// The return was rejected: the customer keeps the goods, and nothing is refunded. This state is final. `reason` is an
/// upper-case code; `detail` is human-readable.
@MessageType("ReturnRejected.v1")
public record ReturnRejected(UUID orderId, String userId, String reason, String detail, Instant rejectedAt)
        implements OrderEvent {}
