package io.highwater.order.admission;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of admission control. Use the same values on all instances.
///
/// @param enabled       Whether orders are refused under overload.
/// @param maxOpenOrders Limit of open orders across all instances. At the limit, new orders are admitted as others end.
/// @param minRate       Orders per second that all instances together admit above that limit. Keep it below the rate at
///     which the platform ships orders.
@ConfigurationProperties("highwater.order.admission")
record AdmissionSettings(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("1000") int maxOpenOrders,
        @DefaultValue("5") int minRate) {
    AdmissionSettings {
        if (maxOpenOrders < 1) {
            throw new IllegalArgumentException(
                    "highwater.order.admission.max-open-orders must be at least 1 but is " + maxOpenOrders);
        }
        if (minRate < 0) {
            throw new IllegalArgumentException(
                    "highwater.order.admission.min-rate must be at least 0 but is " + minRate);
        }
    }
}
