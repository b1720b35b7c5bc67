package io.highwater.notification.delivery;

import java.time.Instant;
import java.util.UUID;

/// An event that a customer is notified of.
///
/// @param payload an instance of a class that has
///     [templates][io.highwater.notification.template.TemplateRenderer#TYPES]
/// @param time when the event occurred; not the envelope's time, which changes if the event is republished
public record CustomerEvent(Object payload, UUID orderId, String userId, Instant time) {}
