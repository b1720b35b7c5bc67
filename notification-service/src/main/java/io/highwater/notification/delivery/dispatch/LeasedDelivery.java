package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.delivery.Delivery;

/// A delivery that this process is to attempt now.
///
/// @param preferencesVersion that of its user, as stored when it was leased
record LeasedDelivery(Delivery delivery, long preferencesVersion) {}
