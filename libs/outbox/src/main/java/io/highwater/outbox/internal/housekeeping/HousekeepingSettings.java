package io.highwater.outbox.internal.housekeeping;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Retention settings of the outbox and the inbox.
///
/// @param outboxRetention How long published rows stay available to a relay that has to read them again.
/// @param inboxRetention How long a message that is sent again is detected as a duplicate.
/// @param connectSlot Replication slot through which Kafka Connect sends the outbox in place of the relay. Defaults to
///     connect_relay_ followed by the database name.
@ConfigurationProperties("highwater.outbox")
public record HousekeepingSettings(
        @DefaultValue("3d") Duration outboxRetention,
        @DefaultValue("14d") Duration inboxRetention,
        @DefaultValue("") String connectSlot) {}
