package io.highwater.notification.channel.twilio;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.LookupResult;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.channel.http.FakeApi;
import io.highwater.notification.channel.http.HttpErrorClassifier;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

@Tag("full")
class TwilioProviderIT {
    private static final OutboundMessage MESSAGE = new OutboundMessage(
            UUID.randomUUID(),
            "+15550000100",
            "subject",
            "Your order & more",
            1,
            Instant.parse("2026-01-02T23:00:00Z"));

    private final FakeApi api = new FakeApi();
    private final TwilioProvider twilio = provider(api.uri());

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void aMessageGoesOutAsFormWithCredentials() {
        api.answers(201, "{\"sid\": \"SM1\", \"status\": \"queued\"}");

        var result = twilio.send(MESSAGE);

        assertThat(result).isEqualTo(new SendResult.Sent("SM1"));
        assertThat(api.requests()).singleElement().satisfies(request -> {
            assertThat(request.path()).isEqualTo("/2010-04-01/Accounts/AC1/Messages.json");
            assertThat(request.authorization())
                    .isEqualTo("Basic " + Base64.getEncoder().encodeToString("AC1:secret".getBytes()));
            assertThat(request.body()).isEqualTo("To=%2B15550000100&From=%2B15550000001&Body=Your+order+%26+more");
        });
    }

    /// As Twilio's error dictionary has them.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        400 | 21211 | Permanent     | the number is not valid
        400 | 21610 | Permanent     | the recipient has answered STOP
        400 | 21614 | Permanent     | the number is no mobile phone
        401 | 20003 | Misconfigured | wrong credentials
        400 | 21606 | Misconfigured | the sender cannot send SMS
        400 | 21608 | Misconfigured | a trial account writes to verified numbers only
        400 | 21408 | Misconfigured | the country is not enabled
        400 | 99999 | Misconfigured | a code that nobody knows
        429 | 20429 | Retryable     | too many requests
        400 | 21611 | Retryable     | the sender's queue is full
        503 | 20503 | Retryable     | service unavailable
        500 | 20500 | Unknown       | the message may have gone out before
        """)
    void eachRefusalIsAboutTheRecipientOurSetUpOrAWhile(int status, int code, String result, String reason) {
        api.answers(status, "{\"code\": %s, \"message\": \"'To' number +15550000100\"}".formatted(code));

        assertThat(twilio.send(MESSAGE))
                .as(reason)
                .satisfies(
                        actual -> assertThat(actual.getClass().getSimpleName()).isEqualTo(result))
                .asString()
                .contains("HTTP " + status + " " + code)
                .doesNotContain("+15550000100");
    }

    @Test
    void tooManyRequestsAreTriedAgainWhenTwilioSays() {
        api.answers(429, "{\"code\": 20429}", Map.of("Retry-After", "3"));

        assertThat(twilio.send(MESSAGE))
                .isEqualTo(new SendResult.Retryable("HTTP 429 20429", Optional.of(Duration.ofSeconds(3))));
    }

    /// An error may come after the message went out; the SDK by itself would send it three times.
    @Test
    void aServersErrorIsNotAnsweredWithAnotherSms() {
        api.answers(500, "").answers(201, "{\"sid\": \"SM2\"}");

        assertThat(twilio.send(MESSAGE)).isEqualTo(new SendResult.Unknown("HTTP 500"));
        assertThat(api.requests()).hasSize(1);
    }

    @Test
    void aLostAnswerLeavesTheOutcomeUnknown() {
        api.hangsUp();

        assertThat(twilio.send(MESSAGE)).isInstanceOf(SendResult.Unknown.class);
    }

    @Test
    void aTwilioThatIsNotThereGotNothing() {
        api.close();

        assertThat(twilio.send(MESSAGE)).isEqualTo(new SendResult.Retryable("cannot connect"));
    }

    /// It waits for its turn, so it has no date of sending. The account is a trial.
    @Test
    void aMessageInDoubtIsFoundByNumberAndText() {
        api.answers(200, page("""
            {"sid": "SM7", "body": "other", "date_created": "Fri, 02 Jan 2026 23:00:03 +0000"},
            {"sid": "SM8", "body": "Sent from your Twilio trial account - Your order & more", "date_sent": null,
             "date_created": "Fri, 02 Jan 2026 23:00:01 +0000"}\
            """));

        assertThat(twilio.lookUp(MESSAGE)).isEqualTo(new LookupResult.Found("SM8"));
        assertThat(api.requests().getFirst().path())
                .contains("To=%2B15550000100")
                .doesNotContain("DateSent");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        accepted            | null  | Found
        scheduled           | null  | Found
        queued              | null  | Found
        sending             | null  | Found
        sent                | null  | Found
        delivered           | null  | Found
        partially_delivered | null  | Found
        read                | null  | Found
        of_a_later_version  | null  | Found
        receiving           | null  | NotFound
        received            | null  | NotFound
        failed              | 30001 | Failed[result=Retryable
        failed              | 20500 | Failed[result=Retryable
        failed              | null  | Failed[result=Permanent
        undelivered         | 30005 | Failed[result=Permanent
        undelivered         | 30007 | Failed[result=Misconfigured
        canceled            | null  | Failed[result=Misconfigured
        """)
    void everyStatusInTheListHasAMeaning(String status, String code, String verdict) {
        api.answers(200, page(copy(status, code)));

        assertThat(twilio.lookUp(MESSAGE)).asString().startsWith(verdict);
    }

    @Test
    void oneCopyThatHasNotFailedIsEnough() {
        api.answers(200, page(copy("failed", "30001") + "," + copy("delivered", "null")));

        assertThat(twilio.lookUp(MESSAGE)).isInstanceOf(LookupResult.Found.class);
    }

    @Test
    void aMessageThatHasFailedBeforeTheAnswerIsNotSent() {
        api.answers(201, copy("failed", "30005"));

        assertThat(twilio.send(MESSAGE)).isEqualTo(new SendResult.Permanent("not delivered 30005"));
    }

    @Test
    void aCopyThatIsOlderThanTheDeliveryIsAnotherOne() {
        api.answers(200, page("""
            {"sid": "SM6", "body": "Your order & more", "date_created": "Fri, 02 Jan 2026 22:00:00 +0000"}\
            """));

        assertThat(twilio.lookUp(MESSAGE)).isEqualTo(new LookupResult.NotFound());
    }

    @Test
    void theListIsNotAskedBeforeItCanTell() {
        assertThat(twilio.settledAfter()).isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void aMessageThatTwilioDoesNotListDidNotGoOut() {
        api.answers(200, page(""));

        assertThat(twilio.lookUp(MESSAGE)).isEqualTo(new LookupResult.NotFound());
    }

    @Test
    void aTwilioThatCannotAnswerLeavesTheDoubt() {
        api.answers(503, "");

        assertThat(twilio.lookUp(MESSAGE)).isInstanceOf(LookupResult.CannotTell.class);
    }

    private static String copy(String status, String code) {
        return """
            {"sid": "SM8", "body": "Your order & more", "status": "%s", "error_code": %s}\
            """.formatted(status, code);
    }

    /// As Twilio documents a page of its list.
    private static String page(String messages) {
        return """
            {"messages": [%s], "page": 0, "page_size": 200, "start": 0, "end": 1, "first_page_uri": "/first",
             "uri": "/this", "next_page_uri": null, "previous_page_uri": null}\
            """.formatted(messages);
    }

    private static TwilioProvider provider(URI uri) {
        return new TwilioProvider(
                JsonMapper.builder().build(),
                new HttpErrorClassifier(Clock.systemUTC()),
                new TwilioSettings(uri, "AC1", "secret", "+15550000001", null, Duration.ofMinutes(5)));
    }
}
