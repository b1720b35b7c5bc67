package io.highwater.notification.delivery;

/// Within this process: the transaction that commits leaves something to send.
public record DeliveryDueEvent() {}
