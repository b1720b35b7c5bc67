package io.highwater.order.ordering;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of review requests.
///
/// @param enabled Whether review requests are sent. Use the same value in the notification service.
/// @param delay   Time from shipping to the review request, at most a year.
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
