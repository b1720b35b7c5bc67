package io.highwater.examples.loyalty;

import io.highwater.contracts.MessageType;

/// Event with a customer's new balance of points.
@MessageType("PointsChanged.v1")
record PointsChanged(String userId, long points) {}
