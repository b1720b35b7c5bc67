package io.highwater.notification;

import static io.highwater.notification.Customer.SOON;
import static io.highwater.notification.Customer.channels;
import static io.highwater.notification.Interleavings.blocked;
import static io.highwater.notification.Interleavings.inTransactionBeside;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.orders.OrderShipped;
import io.highwater.notification.channel.DeliveryReceiptListener;
import io.highwater.notification.channel.SendResult;
import io.highwater.notification.preferences.PreferenceRepository;
import io.highwater.notification.preferences.PreferenceService;
import io.highwater.notification.preferences.VersionConflictException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/// Tests an erasure at each step of a delivery. The system test `PersonalDataIT` searches the whole platform.
@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class ErasureIT {
    private final Processes processes = Processes.RUNNING;
    private final Customer user = new Customer();

    @Test
    void whatWasSentWhatFailedAndWhatWaitsIsGoneButNothingOfOthers() {
        var other = new Customer();
        other.chooses(channels(other.number));
        other.orders();
        user.chooses(channels(user.number, user.mailbox));
        user.fault(user.number, "\"failRate\": 1");
        user.orders();
        user.orders();
        user.awaitDeliveries("EMAIL SENT", "EMAIL SENT", "SMS DEAD_LETTERED injected: unavailable", "SMS PENDING");
        assertThat(tablesWithData()).containsExactly("contact", "delivery", "stand_in_fault", "stand_in_message");

        erase();
        processes.relay();

        assertThat(tablesWithData()).isEmpty();
        assertThat(processes.erasedKeys).contains(user.id).doesNotContain(other.id);
        other.awaitDeliveries("SMS SENT");
        other.assertReceivedAt(other.number);
    }

    @Test
    void anUnknownUserCanBeErasedTwiceAndThenHasNoDefaultChannels() {
        erase();
        erase();
        user.orders();

        assertThat(user.deliveries()).isEmpty();
        assertThat(processes.get(user.preferences).get("channels")).isEmpty();
    }

    @Test
    void aUserWhoComesBackHearsOnlyOfNewEvents() {
        var old = user.orders();
        erase();
        user.chooses(channels(user.newNumber));

        processes.hear(old);
        assertThat(user.deliveries()).isEmpty();

        user.orders();
        user.awaitDeliveries("SMS SENT");
    }

    @Test
    void theCacheHasNoAddressWhenTheAnswerComes() {
        user.chooses(channels(user.number));
        assertThat(processes.cache().find(user.id).orElseThrow().choices().contacts())
                .isNotEmpty();

        erase();

        assertThat(processes.cache().find(user.id).orElseThrow().choices().contacts())
                .isEmpty();
    }

    @Test
    void aCopyThatTheErasureCouldNotReachIsReplacedAndNotUsed() {
        user.chooses(channels(user.number));
        processes.preferencesOfOtherInstance().erase(user.id, _ -> true);

        user.orders();

        assertThat(tablesWithData()).isEmpty();
        assertThat(processes.cache().find(user.id).orElseThrow().choices().contacts())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itWaitsForDeliveriesThatAreBeingMade(boolean hasChosen) {
        if (hasChosen) {
            user.chooses(channels(user.number, user.mailbox));
        }

        inTransactionBeside(() -> {
            user.orders();
            return blocked(this::erase);
        });

        assertThat(tablesWithData()).isEmpty();
    }

    @Test
    void anEventWaitsForIt() {
        user.chooses(channels(user.number));

        inTransactionBeside(() -> {
            processes.ofWorker(PreferenceRepository.class).erase(user.id, Instant.now());
            return blocked(user::orders);
        });

        assertThat(tablesWithData()).isEmpty();
    }

    @Test
    void itFindsTheDeliveryOnTheNextChannelThatIsBeingMade() {
        user.chooses(channels(user.number, user.mailbox), "\"channelOrder\": [\"SMS\"]");
        user.orders();
        user.awaitDeliveries("SMS SENT");

        inTransactionBeside(() -> {
            var sms = user.sql("SELECT id FROM delivery WHERE user_id = :user")
                    .query(UUID.class)
                    .single();
            processes
                    .ofWorker(DeliveryReceiptListener.class)
                    .onReceipt(sms, 1, new SendResult.Permanent("no such number"));
            return blocked(this::erase);
        });

        assertThat(tablesWithData()).isEmpty();
    }

    /// The provider calls block on the faults' rows, which the erasure has locked.
    @Test
    void callsThatAreUnderWayLeaveNothing(CapturedOutput log) {
        user.chooses(channels(user.number, user.mailbox));
        user.fault(user.number, "\"failNext\": 1");
        user.fault(user.mailbox, "\"failNext\": 1");

        inTransactionBeside(() -> {
            processes
                    .jdbc()
                    .sql("SELECT FROM stand_in_fault WHERE address IN (?, ?) FOR UPDATE")
                    .params(user.number, user.mailbox)
                    .query()
                    .listOfRows();
            var order = blocked(user::orders);
            processes.ofWorker(PreferenceService.class).erase(user.id, _ -> true);
            return order;
        });

        var line = " to %s: the user was erased during the attempt".formatted(user.id);
        SOON.untilAsserted(() -> assertThat(log).contains("SMS" + line, "e-mail" + line));
        assertThat(tablesWithData()).isEmpty();
    }

    @Test
    void aFaultForAFormerNumberIsErasedToo() {
        user.chooses(channels(user.number));
        user.fault(user.number, "\"failRate\": 1");
        user.chooses(channels(user.newNumber));

        erase();

        assertThat(tablesWithData()).isEmpty();
    }

    @Test
    void aRefusedErasureChangesNothing() {
        user.chooses(channels(user.number));

        assertThatThrownBy(() -> processes.ofWorker(PreferenceService.class).erase(user.id, version -> version == 0))
                .isInstanceOf(VersionConflictException.class);

        assertThat(tablesWithData()).containsExactly("contact");
    }

    /// Simulates the deadlock, since a real one's victim depends on timing. The sequence survives the rollback.
    @Test
    void itIsRepeatedAfterADeadlock() {
        user.orders();
        user.awaitDeliveries("EMAIL SENT", "PUSH SENT");
        processes.jdbc().sql("""
            CREATE SEQUENCE deletions;
            CREATE FUNCTION deadlock_once() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN
                IF nextval('deletions') = 1 THEN RAISE deadlock_detected; END IF;
                RETURN NULL;
            END $$;
            CREATE TRIGGER deadlock_once AFTER DELETE ON delivery FOR EACH ROW EXECUTE FUNCTION deadlock_once()
            """).update();
        try {
            erase();
        } finally {
            processes
                    .jdbc()
                    .sql("DROP FUNCTION deadlock_once CASCADE; DROP SEQUENCE deletions")
                    .update();
        }

        assertThat(tablesWithData()).isEmpty();
    }

    @Test
    void theAuditOfARedriveStays() {
        user.chooses(channels(user.number));
        user.fault(user.number, "\"failNext\": 1");
        user.orders();
        user.awaitDeliveries("SMS DEAD_LETTERED injected: unavailable");
        processes.post("/dlq/redrive", "{\"selection\": {\"userId\": \"%s\"}, \"reason\": \"x\"}".formatted(user.id));

        erase();

        assertThat(processes.get("/dlq/redrives").findValuesAsString("userId")).contains(user.id);
    }

    /// The listener container logs this error and copies it into a header of the dead letter.
    @Test
    void aDeliveryThatTheDatabaseRefusesIsNotQuoted(CapturedOutput log) {
        user.chooses(channels(user.number, user.mailbox));

        assertThatThrownBy(() -> processes.hear(new OrderShipped(user.order, user.id, "T\0", Instant.now())))
                .extracting(Throwables::getStackTrace)
                .asString()
                .contains("0x00")
                .doesNotContain(user.number, user.mailbox);
        assertThat(log).doesNotContain(user.number, user.mailbox);
    }

    private void erase() {
        assertThat(processes.delete(user.preferences).statusCode()).isEqualTo(204);
    }

    /// Returns the tables that contain an address or a message text of the user.
    private List<String> tablesWithData() {
        var patterns = Stream.of(user.number, user.mailbox, "Order " + user.order)
                .map(text -> "%" + text + "%")
                .toArray(String[]::new);
        return user
                .sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1")
                .query(String.class)
                .list()
                .stream()
                .filter(table -> user.sql(
                                "SELECT EXISTS (SELECT FROM " + table + " t WHERE t::text LIKE ANY (:patterns))")
                        .param("patterns", patterns)
                        .query(Boolean.class)
                        .single())
                .toList();
    }
}
