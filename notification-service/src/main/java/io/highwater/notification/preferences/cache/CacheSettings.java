package io.highwater.notification.preferences.cache;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.notification.preference-cache`.
///
/// @param timeToLive how long a copy lives, hence how long an address can outlast an erasure that misses Redis
/// @param slow       a Redis that takes longer than this for most calls is of no use
/// @param openFor    how long Redis is left alone after it failed
@ConfigurationProperties("highwater.notification.preference-cache")
record CacheSettings(
        @DefaultValue("2m") Duration timeToLive,
        @DefaultValue("500ms") Duration slow,
        @DefaultValue("2s") Duration openFor) {}
