package io.highwater.order.ordering;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of the requests for reviews.
///
/// @param enabled Whether customers are asked to review their orders. Give the notification service the same.
/// @param delay   How long after shipping a customer is asked, at most a year.
@ConfigurationProperties("highwater.reviews")
record ReviewSettings(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("7d") Duration delay) {
    ReviewSettings {
        if (delay.isNegative() || delay.compareTo(Duration.ofDays(365)) > 0) {
            throw new IllegalArgumentException("highwater.reviews.delay must be from 0 to 365d but is " + delay);
        }
    }
}
