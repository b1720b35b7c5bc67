package io.highwater.notification.channel.wiring;

import io.highwater.notification.channel.fake.ProviderFault;
import io.highwater.notification.channel.fcm.FcmSettings;
import io.highwater.notification.channel.twilio.TwilioSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Provider settings under `highwater.notification.channels`. E-mail uses SMTP if `spring.mail.host` is set.
///
/// @param twilio the SMS credentials; if absent, the fake provider is used
/// @param fcm the push credentials; if absent, the fake provider is used
/// @param emailFrom the sender address of e-mails
/// @param faults the faults that are injected into the fake providers from startup
@ConfigurationProperties("highwater.notification.channels")
public record ChannelSettings(
        @Nullable TwilioSettings twilio,
        @Nullable FcmSettings fcm,
        @DefaultValue("shop@highwater.example") String emailFrom,
        @DefaultValue List<ProviderFault> faults) {}
