package io.highwater.notification.channel.fake;

import io.highwater.notification.mode.DeadLetterWorkerMode;
import io.highwater.outbox.housekeeping.Expiry;
import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Registers the fake provider's messages with the hourly clean-up, with the same retention as deliveries.
@Configuration(proxyBeanMethods = false)
@DeadLetterWorkerMode
@EnableConfigurationProperties(MessageRetentionConfiguration.Settings.class)
class MessageRetentionConfiguration {
    /// Binds the deliveries' retention a second time, because using `DeliverySettings` would be a package cycle.
    @ConfigurationProperties("highwater.notification.delivery")
    record Settings(@DefaultValue("365d") Duration keep) {}

    @Bean
    Expiry sentMessageExpiry(SentMessageStore sent, Settings settings, Clock clock) {
        return new Expiry("messages of the stand-in", settings.keep(), clock, sent::deleteBefore);
    }
}
