package io.highwater.orchestrator.order;

import java.util.UUID;

/// The data of the return saga: which order is returned. The participants know the rest.
record ReturnedOrder(UUID orderId) {}
