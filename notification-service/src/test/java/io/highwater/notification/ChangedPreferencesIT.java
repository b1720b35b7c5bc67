package io.highwater.notification;

import static io.highwater.notification.Customer.channels;
import static io.highwater.notification.Customer.quietNow;
import static io.highwater.notification.Interleavings.blocked;
import static io.highwater.notification.Interleavings.inTransactionBeside;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.DeliveryReceiptListener;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.preferences.Choices;
import io.highwater.notification.preferences.Contact;
import io.highwater.notification.preferences.PreferenceRepository;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests changes of preferences while a delivery is waiting.
@Tag("full")
class ChangedPreferencesIT {
    private static final String SWITCHED_OFF = "SMS UNDELIVERABLE dropped: the user has switched off SMS";

    private final Processes processes = Processes.RUNNING;
    private final Customer user = new Customer();

    enum Wait {
        QUIET_HOURS,
        RETRY,
        REDRIVE
    }

    @ParameterizedTest
    @EnumSource
    void nothingGoesToAChannelThatWasSwitchedOff(Wait wait) {
        during(wait, () -> user.chooses(channels()));

        user.awaitDeliveries(SWITCHED_OFF);
        user.assertReceivedAt();
    }

    @ParameterizedTest
    @EnumSource
    void itGoesToTheNewNumberInTheNewLanguage(Wait wait) {
        during(wait, () -> user.chooses(channels(user.newNumber), "\"language\": \"de\""));

        user.awaitDeliveries("SMS SENT");
        user.assertReceivedAt(user.newNumber);
        assertThat(user.received("body")).singleElement().asString().contains("Bestellung", user.order.toString());
    }

    @Test
    void aDeliveryOfAnEarlierReleaseKeepsItsText() {
        during(Wait.RETRY, () -> {
            user.sql("UPDATE delivery SET event = DEFAULT, language = DEFAULT WHERE user_id = :user")
                    .update();
            user.chooses(channels(user.newNumber), "\"language\": \"de\"");
        });

        user.awaitDeliveries("SMS SENT");
        user.assertReceivedAt(user.newNumber);
        assertThat(user.received("subject")).containsExactly("Your order is confirmed");
    }

    @Test
    void anOptOutOfTheEventCountsOnEveryChannel() {
        during(
                Wait.RETRY,
                () -> user.chooses(
                        channels(user.number, user.mailbox),
                        "\"channelOrder\": [\"SMS\"]",
                        "\"optOut\": [\"OrderConfirmed\"]"));

        user.awaitDeliveries("SMS UNDELIVERABLE dropped: the user has opted out of OrderConfirmed");
    }

    @Test
    void theNewsMovesToTheChannelThatReplacedIt() {
        during(Wait.QUIET_HOURS, () -> user.chooses(channels(user.mailbox)));

        user.awaitDeliveries(SWITCHED_OFF, "EMAIL SENT");
        user.assertReceivedAt(user.mailbox);
    }

    @Test
    void aStaleCopyInTheCacheIsNotUsedForAnAttempt() {
        processes.assumeRedis();
        during(Wait.QUIET_HOURS, () -> changePastTheCache(Map.of()));

        user.awaitDeliveries(SWITCHED_OFF);
    }

    @Test
    void aStaleCopyInTheCacheIsNotUsedForANewEvent() {
        user.chooses(channels());
        changePastTheCache(Map.of(Channel.SMS, new Contact(true, user.number)));
        assertThat(processes.cache().find(user.id).orElseThrow().version()).isOne();

        user.orders();

        user.awaitDeliveries("SMS SENT");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anSmsInDoubtGoesToTheNewNumberOnlyIfItDidNotGoOut(boolean wentOut) {
        leaveSmsInDoubt(wentOut);

        user.chooses(channels(user.newNumber));
        processes.relay();

        user.awaitDeliveries("SMS SENT");
        var reached = wentOut ? user.number : user.newNumber;
        user.assertReceivedAt(reached);
        assertThat(user.sql("SELECT address FROM delivery WHERE user_id = :user")
                        .query(String.class)
                        .single())
                .isEqualTo(reached);
    }

    @Test
    void aRetryWaitsForNewQuietHoursUntilTheyAreGivenUp() {
        during(Wait.RETRY, () -> user.chooses(channels(user.number), quietNow()));
        user.awaitQuiet();

        user.chooses(channels(user.number));

        user.awaitDeliveries("SMS SENT");
    }

    /// An earlier lookup would miss the SMS, which would then be sent twice.
    @Test
    void anSmsThatWasCutOffStillWaitsUntilTheProviderCanTell() {
        during(Wait.QUIET_HOURS, () -> {
            user.sql("UPDATE delivery SET attempts = 1, in_doubt = true WHERE user_id = :user")
                    .update();
            user.chooses(channels(user.number));
        });

        user.awaitQuiet();
        user.assertReceivedAt();
    }

    @Test
    void anOptOutThatIsTakenBackWithinTheQuietHoursLosesNothing() {
        during(Wait.QUIET_HOURS, () -> user.chooses(channels(), quietNow()));
        user.awaitQuiet();

        user.chooses(channels(user.number));

        user.awaitDeliveries("SMS SENT");
    }

    @Test
    void anSmsThatDidNotReachTheFormerNumberGoesToTheNewOne() {
        leaveSmsInDoubt(false);
        user.chooses(channels(user.newNumber));

        var sms = user.sql("SELECT id FROM delivery WHERE user_id = :user")
                .query(UUID.class)
                .single();
        processes.ofWorker(DeliveryReceiptListener.class).onReceipt(sms, 1, new SendResult.Permanent("no such number"));

        user.awaitDeliveries("SMS SENT");
        user.assertReceivedAt(user.newNumber);
    }

    /// The provider call blocks on the fault's row lock until the corrected number is committed.
    @Test
    void aRefusalIsNotFinalWhenTheNumberWasCorrectedDuringTheCall() {
        user.chooses(channels(user.number));
        user.fault(user.number, "\"failNext\": 1, \"failure\": \"REFUSED\"");

        inTransactionBeside(() -> {
            var corrected = Choices.of(Map.of(Channel.SMS, new Contact(true, user.newNumber)));
            processes.ofWorker(PreferenceRepository.class).save(user.id, corrected);
            return blocked(user::orders);
        });
        user.awaitDeliveries("SMS DEAD_LETTERED injected: refused, at the former address");
        processes.relay();

        user.awaitDeliveries("SMS SENT");
        user.assertReceivedAt(user.newNumber);
    }

    @Test
    void anSmsInDoubtIsNotSentAfterAnOptOut() {
        leaveSmsInDoubt(false);
        user.chooses(channels());
        processes.relay();

        user.awaitDeliveries(SWITCHED_OFF);
        user.assertReceivedAt();
    }

    private void leaveSmsInDoubt(boolean wentOut) {
        user.chooses(channels(user.number));
        user.fault(user.number, "\"failNext\": 1, \"failure\": \"ANSWER_LOST\"");
        user.orders();
        user.awaitDeliveries("SMS DEAD_LETTERED injected: answer lost");
        if (!wentOut) {
            user.sql("DELETE FROM stand_in_message USING delivery WHERE id = delivery_id AND user_id = :user")
                    .update();
        }
    }

    private void changePastTheCache(Map<Channel, Contact> contacts) {
        processes.preferencesOfOtherInstance().change(user.id, Choices.of(contacts), _ -> true);
    }

    private void during(Wait wait, Runnable change) {
        if (wait == Wait.QUIET_HOURS) {
            user.chooses(channels(user.number), quietNow());
            user.orders();
            user.awaitQuiet();
            change.run();
            return;
        }
        user.chooses(channels(user.number));
        user.fault(user.number, "\"failNext\": 1");
        user.orders();
        user.awaitDeliveries("SMS DEAD_LETTERED injected: unavailable");
        change.run();
        if (wait == Wait.RETRY) {
            processes.relay();
        } else {
            var redrive = "{\"selection\": {\"userId\": \"%s\"}, \"reason\": \"x\"}".formatted(user.id);
            assertThat(processes.post("/dlq/redrive", redrive).statusCode()).isEqualTo(200);
        }
    }
}
