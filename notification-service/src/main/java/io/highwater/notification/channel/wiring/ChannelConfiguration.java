package io.highwater.notification.channel.wiring;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.fake.FakeProvider;
import io.highwater.notification.channel.fake.FaultRegistry;
import io.highwater.notification.channel.fake.SentMessageStore;
import io.highwater.notification.channel.fcm.FcmProvider;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import io.highwater.notification.channel.resilience.ResilienceSettings;
import io.highwater.notification.channel.smtp.SmtpProvider;
import io.highwater.notification.channel.twilio.TwilioProvider;
import java.time.Clock;
import java.util.random.RandomGenerator;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mail.javamail.JavaMailSender;
import tools.jackson.databind.json.JsonMapper;

/// Declares one provider for each channel.
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ChannelSettings.class, ResilienceSettings.class})
class ChannelConfiguration {
    @Bean
    FaultRegistry faults(JdbcClient jdbc, ChannelSettings settings, Clock clock) {
        return new FaultRegistry(jdbc, settings.faults(), clock);
    }

    @Bean
    SentMessageStore sentMessages(JdbcClient jdbc, Clock clock) {
        return new SentMessageStore(jdbc, clock);
    }

    @Bean
    Provider pushProvider(ChannelSettings settings, FakeProviderFactory fakes, JsonMapper json, Clock clock) {
        var fcm = settings.fcm();
        return fcm == null ? fakes.of(Channel.PUSH) : new FcmProvider(json, new HttpErrorClassifier(clock), fcm);
    }

    @Bean
    Provider smsProvider(ChannelSettings settings, FakeProviderFactory fakes, JsonMapper json, Clock clock) {
        var twilio = settings.twilio();
        return twilio == null
                ? fakes.of(Channel.SMS)
                : new TwilioProvider(json, new HttpErrorClassifier(clock), twilio);
    }

    @Bean
    Provider emailProvider(ChannelSettings settings, FakeProviderFactory fakes, ObjectProvider<JavaMailSender> mail) {
        var sender = mail.getIfAvailable();
        return sender == null ? fakes.of(Channel.EMAIL) : new SmtpProvider(sender, settings.emailFrom());
    }

    @Bean
    FakeProviderFactory fakeProviderFactory(FaultRegistry faults, SentMessageStore sent) {
        return channel -> new FakeProvider(channel, faults, sent, RandomGenerator.getDefault());
    }

    @FunctionalInterface
    interface FakeProviderFactory {
        Provider of(Channel channel);
    }
}
