package io.highwater.orchestrator.order;

import java.util.UUID;

/// The data of the return saga. The order id is enough, because the participants store the amounts and items.
record ReturnedOrder(UUID orderId) {}
