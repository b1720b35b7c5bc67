package io.highwater.notification.channel.wiring;

import io.highwater.notification.channel.fake.ProviderFault;
import io.highwater.notification.channel.fcm.FcmSettings;
import io.highwater.notification.channel.twilio.TwilioSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Providers' settings, under `highwater.notification.channels`. E-mail is real once `spring.mail.host` is set.
///
/// @param twilio    credentials for SMS; absent: fake provider
/// @param fcm       credentials for push; absent: fake provider
/// @param emailFrom sender of e-mails
/// @param faults    faults of the fake providers from the start
@ConfigurationProperties("highwater.notification.channels")
public record ChannelSettings(
        @Nullable TwilioSettings twilio,
        @Nullable FcmSettings fcm,
        @DefaultValue("shop@highwater.example") String emailFrom,
        @DefaultValue List<ProviderFault> faults) {}
