package io.highwater.notification.preferences.cache;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.notification.preference-cache`.
///
/// @param timeToLive the lifetime of an entry, and so how long an erased address can remain if Redis was unreachable
/// @param slow the slow-call threshold; the circuit opens if most calls take longer
/// @param openFor how long an open circuit bypasses Redis
@ConfigurationProperties("highwater.notification.preference-cache")
record CacheSettings(
        @DefaultValue("2m") Duration timeToLive,
        @DefaultValue("500ms") Duration slow,
        @DefaultValue("2s") Duration openFor) {}
