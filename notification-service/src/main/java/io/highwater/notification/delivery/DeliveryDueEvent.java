package io.highwater.notification.delivery;

/// An application event: the current transaction has created a delivery.
public record DeliveryDueEvent() {}
