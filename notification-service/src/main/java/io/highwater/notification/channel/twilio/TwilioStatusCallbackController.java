package io.highwater.notification.channel.twilio;

import com.twilio.rest.api.v2010.account.Message;
import com.twilio.security.RequestValidator;
import io.highwater.notification.channel.DeliveryReceiptListener;
import io.highwater.notification.mode.WorkerMode;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.rest.OwnHost;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Receives Twilio's status callbacks (delivery receipts), which are authenticated by their signature.
///
/// Source: www.twilio.com/docs/messaging/guides/track-outbound-message-status
@WorkerMode
@ConditionalOnProperty("highwater.notification.channels.twilio.status-callback")
@EnableConfigurationProperties(TwilioSettings.class)
@RestController
class TwilioStatusCallbackController {
    private final DeliveryReceiptListener receipts;
    private final RequestValidator signatures;
    private final URI address;

    TwilioStatusCallbackController(DeliveryReceiptListener receipts, TwilioSettings settings) {
        this.receipts = receipts;
        this.signatures = new RequestValidator(Objects.requireNonNull(
                settings.authToken(), "highwater.notification.channels.twilio.auth-token must be set"));
        this.address = Objects.requireNonNull(settings.statusCallback());
    }

    /// Allows the callback's public host name, which a tunnel or proxy forwards in the `Host` header.
    @Bean
    static OwnHost statusCallbackHost(TwilioSettings settings) {
        return new OwnHost(
                String.valueOf(Objects.requireNonNull(settings.statusCallback()).getHost()));
    }

    /// @param attempt the attempt number; absent if an earlier release sent the message
    /// @param report all form fields and query parameters
    @PostMapping("/providers/sms/reports")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void report(
            @RequestParam(TwilioSettings.DELIVERY) UUID deliveryId,
            @RequestParam(name = TwilioSettings.ATTEMPT, required = false) @Nullable Integer attempt,
            @RequestParam Map<String, String> report,
            @RequestHeader(name = "X-Twilio-Signature", defaultValue = "") String signature) {
        var signed = TwilioSettings.reportsOn(address, deliveryId, attempt).toString();
        var form = new HashMap<>(report);
        form.remove(TwilioSettings.DELIVERY);
        form.remove(TwilioSettings.ATTEMPT);
        if (!signatures.validate(signed, form, signature)) {
            throw new RefusedRequestException(
                    HttpStatus.FORBIDDEN,
                    "X-Twilio-Signature",
                    "must be Twilio's signature of this report for " + address);
        }
        TwilioStatusMapper.endOf(
                        Message.Status.forValue(report.getOrDefault("MessageStatus", "")),
                        report.getOrDefault("MessageSid", ""),
                        report.getOrDefault("ErrorCode", ""))
                .ifPresent(result -> receipts.onReceipt(
                        deliveryId,
                        Objects.requireNonNullElse(attempt, DeliveryReceiptListener.LATEST_ATTEMPT),
                        result));
    }
}
