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

/// Twilio's credentials, under `highwater.notification.channels.twilio`; giving them makes SMS real.
///
/// @param baseUrl        for an emulator or a regional endpoint
/// @param accountSid     starts with `AC`
/// @param from           the sending number, E.164
/// @param statusCallback where Twilio reaches [TwilioStatusCallbackController] of this service, as in
///                       `https://shop.example/providers/sms/reports`; absent: what Twilio takes counts as delivered
/// @param listLag        how far the account's list of messages may be behind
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

    /// Where to report what became of a message.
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

    /// Without the token, which must not reach a log.
    @Override
    public String toString() {
        return "TwilioSettings[" + baseUrl + ", " + accountSid + "]";
    }
}
