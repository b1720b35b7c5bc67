package io.highwater.orchestrator.order;

import java.util.UUID;

/// What the return saga knows: which order. The participants know the rest.
record ReturnedOrder(UUID orderId) {}
