package io.highwater.notification.delivery;

import java.time.Instant;
import java.util.UUID;

/// An event of which a customer is told.
///
/// @param payload of one of the classes that have [texts][io.highwater.notification.template.TemplateRenderer#TYPES]
/// @param time    when it happened. Not the envelope's time: an event that is published again gets a new one
public record CustomerEvent(Object payload, UUID orderId, String userId, Instant time) {}
