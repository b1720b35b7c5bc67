package io.highwater.notification.channel.fcm;

import com.google.auth.oauth2.GoogleCredentials;
import com.google.firebase.FirebaseApp;
import com.google.firebase.FirebaseOptions;
import com.google.firebase.messaging.AndroidConfig;
import com.google.firebase.messaging.AndroidNotification;
import com.google.firebase.messaging.ApnsConfig;
import com.google.firebase.messaging.Aps;
import com.google.firebase.messaging.FirebaseMessaging;
import com.google.firebase.messaging.FirebaseMessagingException;
import com.google.firebase.messaging.Message;
import com.google.firebase.messaging.Notification;
import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.LookupResult;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.channel.http.FailedCallException;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import io.highwater.notification.channel.http.SingleAttemptHttpClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/// Sends push messages through the Firebase SDK. The delivery id is the tag and collapse id, so a duplicate replaces
/// the first copy on the device.
public final class FcmProvider implements Provider {
    private final FirebaseMessaging messaging;

    public FcmProvider(JsonMapper json, HttpErrorClassifier results, FcmSettings settings) {
        var http = new FcmHttpTransport(
                settings.baseUrl(), new SingleAttemptHttpClient(results, new FcmErrorClassifier(json)));
        var options = FirebaseOptions.builder()
                .setCredentials(credentials(settings, http))
                .setHttpTransport(http)
                .build();
        // The SDK registers applications by name for the whole JVM, so the name must be unique.
        this.messaging =
                FirebaseMessaging.getInstance(FirebaseApp.initializeApp(options, "highwater-" + UUID.randomUUID()));
    }

    private static GoogleCredentials credentials(FcmSettings settings, FcmHttpTransport http) {
        try (var file = Files.newInputStream(settings.serviceAccount())) {
            return GoogleCredentials.fromStream(file, () -> http);
        } catch (IOException e) {
            throw new UncheckedIOException("service account key file " + settings.serviceAccount(), e);
        }
    }

    @Override
    public Channel channel() {
        return Channel.PUSH;
    }

    @Override
    public String name() {
        return "fcm";
    }

    @Override
    public SendResult send(OutboundMessage message) {
        try {
            return new SendResult.Sent(messaging.send(push(message)));
        } catch (FailedCallException e) {
            return e.uri().getPath().endsWith("messages:send") ? e.result() : withoutToken(e.result());
        } catch (FirebaseMessagingException e) {
            return new SendResult.Unknown(String.valueOf(e.getErrorCode()));
        }
    }

    /// Reclassifies a failed access token request: whatever its cause, the message was not sent.
    private static SendResult withoutToken(SendResult result) {
        return switch (result) {
            case SendResult.Misconfigured(String cause) -> new SendResult.Misconfigured("no access token: " + cause);
            case SendResult.Permanent(String cause) -> new SendResult.Misconfigured("no access token: " + cause);
            case SendResult.Retryable(String cause, var retryAfter, var worthwhile) ->
                new SendResult.Retryable("no access token: " + cause, retryAfter, worthwhile);
            case SendResult.Unknown unknown -> new SendResult.Retryable("no access token: " + unknown.cause());
            case SendResult.Sent sent -> sent;
        };
    }

    /// FCM does not support lookups, so push messages in doubt are resent instead.
    @Override
    public LookupResult lookUp(OutboundMessage message) {
        return new LookupResult.CannotTell("FCM does not tell");
    }

    @SuppressWarnings("deprecation") // Addresses are registration tokens, not installation ids.
    private static Message push(OutboundMessage message) {
        var id = message.deliveryId().toString();
        return Message.builder()
                .setToken(message.address())
                .setNotification(Notification.builder()
                        .setTitle(message.subject())
                        .setBody(message.body())
                        .build())
                .putData("deliveryId", id)
                .setAndroidConfig(AndroidConfig.builder()
                        .setNotification(
                                AndroidNotification.builder().setTag(id).build())
                        .build())
                .setApnsConfig(ApnsConfig.builder()
                        .putHeader("apns-collapse-id", id)
                        .setAps(Aps.builder().build())
                        .build())
                .build();
    }
}
