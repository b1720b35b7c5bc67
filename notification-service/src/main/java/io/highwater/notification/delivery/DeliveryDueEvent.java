package io.highwater.notification.delivery;

/// An application event that signals that the current transaction has created a delivery.
public record DeliveryDueEvent() {}
