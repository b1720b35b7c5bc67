package io.highwater.contracts.orders;

import java.util.UUID;

/// A command to the order service, sent on [io.highwater.contracts.Topics#ORDER_COMMANDS].
public sealed interface OrderCommand permits ConfirmOrder, ShipOrder, RejectOrder, CompleteReturn, RejectReturn {
    UUID sagaId();

    UUID orderId();
}
