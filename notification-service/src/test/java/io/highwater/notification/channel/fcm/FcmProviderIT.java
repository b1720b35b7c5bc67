package io.highwater.notification.channel.fcm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.channel.http.FakeApi;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

@Tag("full")
class FcmProviderIT {
    private static final OutboundMessage MESSAGE =
            new OutboundMessage(UUID.randomUUID(), "device-of-alice", "subject", "body", 1, Instant.now());
    /// A key of the default size takes seconds.
    private static final int SMALL_KEY_BITS = 1024;

    private static final KeyPair KEYS = keys();

    private static final String TOKEN = "{\"access_token\": \"t0\", \"expires_in\": 3600}";

    private final FakeApi api = new FakeApi();
    private final JsonMapper json = JsonMapper.builder().build();
    private FcmProvider fcm;

    @BeforeEach
    void makeAccount(@TempDir Path folder) throws IOException {
        var pem = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(KEYS.getPrivate().getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        var account = Map.of(
                "type", "service_account",
                "project_id", "shop",
                "client_id", "1",
                "client_email", "sender@shop.example",
                "private_key_id", "k1",
                "private_key", pem,
                "token_uri", api.uri() + "/token");
        var file = Files.writeString(folder.resolve("account.json"), json.writeValueAsString(account));
        fcm = new FcmProvider(json, new HttpErrorClassifier(Clock.systemUTC()), new FcmSettings(api.uri(), file));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aMessageGoesOutWithAnAccessTokenThatIsKept() {
        api.answers(200, TOKEN)
                .answers(200, "{\"name\": \"projects/shop/messages/1\"}")
                .answers(200, "{\"name\": \"projects/shop/messages/2\"}");

        assertThat(fcm.send(MESSAGE)).isEqualTo(new SendResult.Sent("projects/shop/messages/1"));
        assertThat(fcm.send(MESSAGE)).isEqualTo(new SendResult.Sent("projects/shop/messages/2"));

        assertThat(api.requests()).hasSize(3);
        var sent = api.requests().get(1);
        assertThat(sent.path()).isEqualTo("/v1/projects/shop/messages:send");
        assertThat(sent.authorization()).isEqualTo("Bearer t0");
        var message = json.readTree(sent.body()).get("message");
        assertThat(message.get("token").asString()).isEqualTo("device-of-alice");
        assertThat(message.at("/android/notification/tag").asString())
                .isEqualTo(MESSAGE.deliveryId().toString());
    }

    @Test
    void theAccountSignsForItself() throws GeneralSecurityException {
        api.answers(200, TOKEN).answers(200, "{}");

        fcm.send(MESSAGE);

        var form = URLDecoder.decode(api.requests().getFirst().body(), UTF_8);
        var assertion = form.substring(form.indexOf("assertion=") + "assertion=".length());
        var parts = assertion.split("\\.");
        var signature = Signature.getInstance("SHA256withRSA");
        signature.initVerify(KEYS.getPublic());
        signature.update((parts[0] + "." + parts[1]).getBytes(UTF_8));
        assertThat(signature.verify(Base64.getUrlDecoder().decode(parts[2]))).isTrue();
        assertThat(json.readTree(Base64.getUrlDecoder().decode(parts[1]))
                        .get("iss")
                        .asString())
                .isEqualTo("sender@shop.example");
    }

    /// As FCM's documents have them: its own code, Google's status, or a wrong field.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        404 | NOT_FOUND         | {"errorCode": "UNREGISTERED"}                        | Permanent
        400 | INVALID_ARGUMENT  | {"errorCode": "INVALID_ARGUMENT"}                    | Permanent
        400 | INVALID_ARGUMENT  | {"fieldViolations": [{"field": "message.token"}]}    | Permanent
        400 | INVALID_ARGUMENT  | {"fieldViolations": [{"field": "message.data[0]"}]}  | Misconfigured
        403 | PERMISSION_DENIED | {"reason": "SERVICE_DISABLED"}                       | Misconfigured
        403 | PERMISSION_DENIED | {"errorCode": "SENDER_ID_MISMATCH"}                  | Misconfigured
        401 | UNAUTHENTICATED   | {"errorCode": "THIRD_PARTY_AUTH_ERROR"}              | Misconfigured
        429 | RESOURCE_EXHAUSTED | {"errorCode": "QUOTA_EXCEEDED"}                     | Retryable
        503 | UNAVAILABLE       | {"errorCode": "UNAVAILABLE"}                         | Retryable
        500 | INTERNAL          | {"errorCode": "INTERNAL"}                            | Retryable
        502 | ''                | {}                                                   | Unknown
        """)
    void eachRefusalIsAboutTheRecipientOurSetUpOrAWhile(int status, String general, String detail, String result) {
        api.answers(200, TOKEN).answers(status, """
            {"error": {"code": %s, "status": "%s", "details": [{"@type": "x"}, %s]}}\
            """.formatted(status, general, detail));

        assertThat(fcm.send(MESSAGE).getClass().getSimpleName()).isEqualTo(result);
    }

    @Test
    void aUsedUpQuotaIsTriedAgainInAMinute() {
        api.answers(200, TOKEN).answers(429, "{\"error\": {\"status\": \"RESOURCE_EXHAUSTED\"}}");

        assertThat(fcm.send(MESSAGE))
                .isEqualTo(new SendResult.Retryable("HTTP 429 RESOURCE_EXHAUSTED", Optional.of(Duration.ofMinutes(1))));
    }

    @Test
    void aKeyThatGoogleDoesNotKnowIsOurSetUp() {
        api.answers(400, "{\"error\": \"invalid_grant\"}");

        assertThat(fcm.send(MESSAGE)).isInstanceOf(SendResult.Misconfigured.class);
    }

    @Test
    void anFcmThatIsBusyIsAskedOnceAndAgainWhenItSays() {
        api.answers(200, TOKEN).answers(503, "{\"error\": {\"status\": \"UNAVAILABLE\"}}", Map.of("Retry-After", "20"));

        assertThat(fcm.send(MESSAGE))
                .isEqualTo(new SendResult.Retryable("HTTP 503 UNAVAILABLE", Optional.of(Duration.ofSeconds(20))));
        assertThat(api.requests()).hasSize(2);
    }

    @Test
    void withoutAnAccessTokenNothingWasSent() {
        api.answers(500, "");

        assertThat(fcm.send(MESSAGE)).isInstanceOf(SendResult.Retryable.class);
        assertThat(api.requests()).hasSize(1);
    }

    @Test
    void aLostAnswerLeavesTheOutcomeUnknown() {
        api.answers(200, TOKEN).hangsUp();

        assertThat(fcm.send(MESSAGE)).isInstanceOf(SendResult.Unknown.class);
    }

    private static KeyPair keys() {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(SMALL_KEY_BITS);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
