package io.highwater.notification.delivery.dispatch;

import io.highwater.notification.delivery.Delivery;

/// A delivery that this process has leased for an attempt.
///
/// @param preferencesVersion the stored version of the user's preferences at the time of leasing
record LeasedDelivery(Delivery delivery, long preferencesVersion) {}
