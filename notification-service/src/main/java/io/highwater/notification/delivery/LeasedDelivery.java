package io.highwater.notification.delivery;

/// A delivery that this process is to attempt now.
///
/// @param preferencesVersion that of its user, as stored when it was leased
record LeasedDelivery(Delivery delivery, long preferencesVersion) {}
