/// Leases due deliveries, sends them, and stores the outcomes and the delivery receipts. Start at `DeliveryDispatcher`.
@NullMarked
package io.highwater.notification.delivery.dispatch;

import org.jspecify.annotations.NullMarked;
