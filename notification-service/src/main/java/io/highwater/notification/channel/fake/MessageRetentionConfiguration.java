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

/// Lets the hourly clean-up delete the fake provider's messages at the same age as deliveries.
@Configuration(proxyBeanMethods = false)
@DeadLetterWorkerMode
@EnableConfigurationProperties(MessageRetentionConfiguration.Settings.class)
class MessageRetentionConfiguration {
    /// The setting of the deliveries, whose package depends on this one.
    @ConfigurationProperties("highwater.notification.delivery")
    record Settings(@DefaultValue("365d") Duration keep) {}

    @Bean
    Expiry sentMessageExpiry(SentMessageStore sent, Settings settings, Clock clock) {
        return new Expiry("messages of the stand-in", settings.keep(), clock, sent::deleteBefore);
    }
}
