package io.highwater.outbox.housekeeping;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// How long messages are kept in the database.
///
/// @param outboxRetention How long published rows stay available to a relay that has to read them again.
/// @param inboxRetention  How long a message is recognised as handled before. Longer than any topic's retention.
@ConfigurationProperties("highwater.outbox")
public record HousekeepingSettings(
        @DefaultValue("3d") Duration outboxRetention,
        @DefaultValue("14d") Duration inboxRetention) {}
