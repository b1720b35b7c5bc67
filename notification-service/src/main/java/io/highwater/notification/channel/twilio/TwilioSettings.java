package io.highwater.notification.channel.twilio;

import io.highwater.notification.channel.OutboundMessage;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.web.util.UriComponentsBuilder;

/// Twilio settings under `highwater.notification.channels.twilio`. Setting them replaces the fake SMS provider.
///
/// @param baseUrl the API's URL; override it for an emulator or a regional endpoint
/// @param accountSid the account's id, which starts with `AC`
/// @param from the sender's number, in E.164
/// @param statusCallback the public URL of [TwilioStatusCallbackController], such as
///     `https://shop.example/providers/sms/reports`; if absent, accepted means delivered
/// @param listLag the maximum delay until a message appears in the account's message list
@ConfigurationProperties("highwater.notification.channels.twilio")
public record TwilioSettings(
        @DefaultValue("https://api.twilio.com") URI baseUrl,
        String accountSid,
        String authToken,
        String from,
        @Nullable URI statusCallback,
        @DefaultValue("5m") Duration listLag) {
    static final String DELIVERY = "delivery";
    static final String ATTEMPT = "attempt";

    /// Returns the status callback URL for this delivery and attempt, or empty if none is configured.
    Optional<URI> reportsOn(OutboundMessage message) {
        return Optional.ofNullable(statusCallback)
                .map(address -> reportsOn(address, message.deliveryId(), message.attempt()));
    }

    static URI reportsOn(URI statusCallback, UUID deliveryId, @Nullable Integer attempt) {
        return UriComponentsBuilder.fromUri(statusCallback)
                .queryParam(DELIVERY, deliveryId)
                .queryParamIfPresent(ATTEMPT, Optional.ofNullable(attempt))
                .build(true)
                .toUri();
    }

    /// Omits the auth token, which must not be logged.
    @Override
    public String toString() {
        return "TwilioSettings[" + baseUrl + ", " + accountSid + "]";
    }
}
