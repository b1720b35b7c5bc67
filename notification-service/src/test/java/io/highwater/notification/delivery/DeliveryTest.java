package io.highwater.notification.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.delivery.Attempt.Outcome;
import io.highwater.notification.delivery.dispatch.AttemptLogger;
import io.highwater.notification.template.MessageText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveryTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Duration BASE = Duration.ofSeconds(2);
    private static final SendResult.Retryable BUSY = new SendResult.Retryable("busy");
    private static final SendResult.Unknown SILENT = new SendResult.Unknown("silent");

    private final RetryPolicy retries = new RetryPolicy(3, new Backoff(BASE, Duration.ofSeconds(30)), new Random(1));

    @Test
    void whatTheProviderTookIsSent() {
        var sent = on(pending(), new SendResult.Sent("ref"));

        assertThat(sent.status()).isEqualTo(DeliveryStatus.SENT);
        assertThat(sent.history()).containsExactly(new Attempt(1, NOW, Outcome.SENT, ""));
    }

    @Test
    void aLookUpKeepsADoubtAndParksWhatOurSetUpHasStopped() {
        var delivery = retrying(1);

        delivery.onLookUp(SILENT, NOW, retries);
        assertThat(delivery.inDoubt()).isTrue();

        delivery.onLookUp(new SendResult.Misconfigured("canceled at Twilio"), NOW, retries);
        assertThat(delivery.status()).isEqualTo(DeliveryStatus.PARKED);
    }

    @Test
    void theLogSaysWhatFollowsAFailedAttempt() {
        var slowDown = new SendResult.Retryable("busy", Optional.of(Duration.ofSeconds(20)), Duration.ZERO);

        assertThat(AttemptLogger.lastAttempt(on(pending(), slowDown)))
                .containsPattern("failed .busy., dead-lettered, next try in 2\\d\\.\\d s$");
        assertThat(AttemptLogger.lastAttempt(on(retrying(1), SILENT))).contains("is in doubt (silent), next try in");
        assertThat(AttemptLogger.lastAttempt(on(retrying(2), BUSY))).endsWith("failed (busy), parked for an operator");
    }

    @Test
    void whatTheProviderRefusesForGoodIsNotTriedAgain() {
        var refused = on(pending(), new SendResult.Permanent("no such number"));

        assertThat(refused.status()).isEqualTo(DeliveryStatus.UNDELIVERABLE);
        assertThat(refused.history()).containsExactly(new Attempt(1, NOW, Outcome.PERMANENT, "no such number"));
    }

    @Test
    void whatOurOwnSetUpKeepsBackWaitsForAnOperator() {
        var refused = new SendResult.Misconfigured("sender not verified");

        assertThat(on(pending(), refused).status()).isEqualTo(DeliveryStatus.PARKED);
        assertThat(on(retrying(1), refused).history().getLast())
                .isEqualTo(new Attempt(2, NOW, Outcome.MISCONFIGURED, "our set-up: sender not verified"));
    }

    @Test
    void whatIsWorthMoreThanTheUsualAttemptsIsTriedForSoLong() {
        var greylisted = new SendResult.Retryable("later", Optional.empty(), Duration.ofDays(4));
        var late = retrying(2);
        late.on(greylisted, NOW.plus(Duration.ofDays(4)), retries);

        assertThat(on(retrying(2), greylisted).status()).isEqualTo(DeliveryStatus.RETRYING);
        assertThat(late.status()).isEqualTo(DeliveryStatus.PARKED);
    }

    @Test
    void whatIsInDoubtWaitsUntilTheProviderCanTell() {
        var lag = Duration.ofMinutes(5);

        assertThat(on(pending(), new SendResult.Unknown("silent", lag)).dueAt()).isEqualTo(NOW.plus(lag));
        assertThat(cutOff(pending(), lag).dueAt()).isEqualTo(NOW.plus(lag));
    }

    @Test
    void whatWasTakenAndNotDeliveredGoesOnAsIfItHadBeenRefused() {
        assertThat(onReport(sent(), new SendResult.Permanent("no such phone")).status())
                .isEqualTo(DeliveryStatus.UNDELIVERABLE);
        assertThat(onReport(sent(), BUSY).status()).isEqualTo(DeliveryStatus.RETRYING);
        assertThat(onReport(pending(), BUSY).attempts()).isZero();
    }

    @Test
    void aReportEndsADoubt() {
        var failed = onReport(on(pending(), SILENT), BUSY);

        assertThat(failed.status()).isEqualTo(DeliveryStatus.RETRYING);
        assertThat(failed.inDoubt()).isFalse();
        assertThat(onReport(cutOff(pending(), BASE), BUSY).status()).isEqualTo(DeliveryStatus.DEAD_LETTERED);
        assertThat(onReport(on(pending(), SILENT), new SendResult.Sent("ref")).status())
                .isEqualTo(DeliveryStatus.SENT);
    }

    @Test
    void aReportThatOvertakesTheAnswerTakesItsPlace() {
        var delivery = pending();
        delivery.lease(lease());

        onReport(delivery, new SendResult.Permanent("no such phone"));

        assertThat(delivery.status()).isEqualTo(DeliveryStatus.UNDELIVERABLE);
        assertThat(delivery.lease()).isEmpty();
    }

    @Test
    void aRepeatedReportSaysNothingAboutTheNextMessage() {
        var sentAgain = on(onReport(sent(), BUSY), new SendResult.Sent("second"));

        assertThat(onReport(sentAgain, BUSY).status()).isEqualTo(DeliveryStatus.SENT);
        assertThat(sentAgain.onReceipt(3, BUSY, NOW, retries)).isTrue();
    }

    @Test
    void aLateReportOfAMessageThatTheLookUpMissedCausesNoFurtherCopy() {
        var sentAgain = on(cutOff(pending(), BASE), new SendResult.Sent("second"));
        var refused = on(cutOff(pending(), BASE), BUSY);

        assertThat(onReport(sentAgain, BUSY).inDoubt()).isTrue();
        assertThat(onReport(refused, new SendResult.Sent("first")).status()).isEqualTo(DeliveryStatus.SENT);
    }

    @Test
    void aReportDoesNotTakeAParkedDeliveryFromItsOperator() {
        var parked = on(retrying(2), SILENT);

        parked.onReceipt(3, new SendResult.Retryable("queue", Optional.empty(), Duration.ofHours(10)), NOW, retries);

        assertThat(parked.status()).isEqualTo(DeliveryStatus.PARKED);
        assertThat(parked.inDoubt()).isFalse();
    }

    @Test
    void aFailedFirstAttemptIsDeadLettered() {
        var failed = on(pending(), BUSY);

        assertThat(failed.status()).isEqualTo(DeliveryStatus.DEAD_LETTERED);
        assertThat(failed.inDoubt()).isFalse();
        assertThat(failed.dueAt()).isBetween(NOW, NOW.plus(BASE));
    }

    @Test
    void onlyAMissingAnswerLeavesTheDeliveryInDoubt() {
        var doubtful = on(pending(), SILENT);
        assertThat(doubtful.status()).isEqualTo(DeliveryStatus.DEAD_LETTERED);
        assertThat(doubtful.inDoubt()).isTrue();

        doubtful.scheduleRetry(NOW);
        assertThat(on(doubtful, BUSY).inDoubt()).isFalse();
    }

    @Test
    void theProvidersRetryAfterIsHonoured() {
        var asked = new SendResult.Retryable("busy", Optional.of(Duration.ofMinutes(10)));

        assertThat(on(pending(), asked).dueAt()).isEqualTo(NOW.plus(Duration.ofMinutes(10)));
    }

    @Test
    void anAbsurdRetryAfterIsCutToAnHour() {
        var asked = new SendResult.Retryable("busy", Optional.of(Duration.ofDays(365)));

        assertThat(on(pending(), asked).dueAt()).isEqualTo(NOW.plus(Duration.ofHours(1)));
    }

    @Test
    void retriesGoOnUntilTheLastAttemptThenItIsParked() {
        var delivery = on(retrying(1), BUSY);
        assertThat(delivery.status()).isEqualTo(DeliveryStatus.RETRYING);

        on(delivery, BUSY);
        assertThat(delivery.status()).isEqualTo(DeliveryStatus.PARKED);
        assertThat(delivery.attempts()).isEqualTo(3);
    }

    @Test
    void aLastAttemptWithoutAnswerIsParkedInDoubt() {
        var last = on(retrying(2), SILENT);

        assertThat(last.status()).isEqualTo(DeliveryStatus.PARKED);
        assertThat(last.inDoubt()).isTrue();
    }

    @Test
    void anAttemptThatWasCutOffIsDueAgainAtOnceInItsTurn() {
        var delivery = cutOff(pending(), Duration.ZERO);

        assertThat(delivery.status()).isEqualTo(DeliveryStatus.PENDING);
        assertThat(delivery.dueAt()).isEqualTo(NOW);
        assertThat(delivery.inDoubt()).isTrue();
        assertThat(delivery.history()).extracting(Attempt::outcome).containsExactly(Outcome.UNKNOWN);
    }

    @Test
    void beingCutOffDoesNotGoOnForEver() {
        assertThat(cutOff(retrying(2), Duration.ZERO).status()).isEqualTo(DeliveryStatus.PARKED);
    }

    @Test
    void aLeaseThatRanOutShowsThatAnAttemptWasCutOff() {
        var delivery = pending();

        delivery.lease(lease());
        assertThat(delivery.wasCutOff()).isFalse();

        delivery.lease(lease());
        assertThat(delivery.wasCutOff()).isTrue();
    }

    @Test
    void anAttemptThatWasNotMadeDoesNotCount() {
        var delivery = pending();
        delivery.lease(lease());

        delivery.postpone(NOW.plusSeconds(1));

        assertThat(delivery.attempts()).isZero();
        assertThat(delivery.lease()).isEmpty();
        assertThat(delivery.dueAt()).isEqualTo(NOW.plusSeconds(1));
    }

    @Test
    void noAttemptIsTakenInAnyOtherState() {
        var ended = List.of(
                on(pending(), BUSY),
                sent(),
                on(pending(), new SendResult.Permanent("no such number")),
                on(retrying(2), BUSY));

        assertThat(ended).allSatisfy(delivery -> {
            assertThatThrownBy(() -> on(delivery, SILENT)).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> cutOff(delivery, Duration.ZERO)).isInstanceOf(IllegalStateException.class);
        });
    }

    @Test
    void everyResultCountsOneAttempt() {
        var results = List.of(new SendResult.Sent(""), new SendResult.Permanent("no"), BUSY, SILENT);

        assertThat(results)
                .allSatisfy(
                        result -> assertThat(on(retrying(1), result).attempts()).isEqualTo(2));
    }

    private Delivery on(Delivery delivery, SendResult result) {
        delivery.on(result, NOW, retries);
        return delivery;
    }

    private Delivery onReport(Delivery delivery, SendResult result) {
        delivery.onReceipt(1, result, NOW, retries);
        return delivery;
    }

    private Delivery cutOff(Delivery delivery, Duration settledAfter) {
        delivery.onCutOff(NOW, settledAfter, retries);
        return delivery;
    }

    private Delivery sent() {
        return on(pending(), new SendResult.Sent("ref"));
    }

    /// Returns a `RETRYING` delivery with this number of failed attempts.
    private Delivery retrying(int attempts) {
        var delivery = on(pending(), BUSY);
        delivery.scheduleRetry(NOW);
        IntStream.range(1, attempts).forEach(_ -> on(delivery, BUSY));
        return delivery;
    }

    private static Delivery pending() {
        return new Delivery(
                new UUID(0, 1),
                new Notification(
                        "event",
                        "OrderShipped.v1",
                        "",
                        new UUID(0, 2),
                        "alice",
                        Channel.SMS,
                        "+15550000100",
                        new MessageText("subject", "body", "en"),
                        "",
                        NOW));
    }

    private static Lease lease() {
        return new Lease(UUID.randomUUID(), NOW);
    }
}
