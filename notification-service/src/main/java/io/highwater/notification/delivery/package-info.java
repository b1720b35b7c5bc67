/// The life cycle of each message on each channel, from its order event until it is sent, undeliverable or parked.
///
/// [io.highwater.notification.delivery.Delivery] holds the rules;
/// [io.highwater.notification.delivery.dispatch.DeliveryDispatcher] leases and sends the due deliveries.
@NullMarked
package io.highwater.notification.delivery;

import org.jspecify.annotations.NullMarked;
