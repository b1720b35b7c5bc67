package io.highwater.outbox.participant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.tuple;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.internal.message.CurrentMessage;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.TableSettings;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.testing.TestDatabase;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class SagaStepsIT {
    private static final DataSource DATABASE =
            new DriverManagerDataSource(TestDatabase.jdbcUrl("sagas"), "sagas", "sagas");

    private static final Tables TABLES =
            new TableSettings("hotel", "", new TableSettings.Names("", "", "", "", "step")).resolve(CurrentTenant.NONE);

    sealed interface HotelReply {}

    sealed interface BookingReply extends HotelReply {}

    @MessageType("Booked.v1")
    record Booked(int room) implements BookingReply {}

    @MessageType("Cancelled.v1")
    record Cancelled() implements HotelReply {}

    private final UUID saga = UUID.randomUUID();
    private final List<OutboxMessage> sent = new ArrayList<>();
    private final List<HotelReply> undone = new ArrayList<>();
    private final SagaSteps steps = new ParticipantInstance(DATABASE, TABLES, this::append).steps;
    private int bookings;

    @BeforeAll
    static void createTheTable() {
        new Schemas(DATABASE, TABLES, "")
                .migrate(new ParticipantAutoConfiguration().highwaterSagaStepSchema(Tables.DEFAULT));
    }

    @Test
    void aRepeatedCommandGetsTheSameReplyOnTheSagasTopic() {
        inOneTransaction(this::book);
        inOneTransaction(this::book);

        assertThat(bookings).isOne();
        assertThat(sent)
                .hasSize(2)
                .extracting(OutboxMessage::topic, OutboxMessage::key, OutboxMessage::payload, OutboxMessage::id)
                .containsOnly(tuple(
                        "trip_replies",
                        saga.toString(),
                        new Booked(1),
                        sent.getFirst().id()));
    }

    @Test
    void withoutATopicTheReplyGoesToSagaReplies() {
        Runnable book = () -> steps.executeOnce(saga, "book", Booked.class, () -> new Booked(++bookings));

        inOneTransaction(book, book);

        assertThat(sent)
                .extracting(OutboxMessage::topic, OutboxMessage::payload)
                .containsExactly(tuple("saga_replies", new Booked(1)), tuple("saga_replies", new Booked(1)));
    }

    @Test
    void aCompensationUndoesOnceWhatTheStepReplied() {
        inOneTransaction(this::book, this::cancel, this::cancel);

        assertThat(undone).containsExactly(new Booked(1));
        assertThat(sent)
                .extracting(OutboxMessage::payload)
                .containsExactly(new Booked(1), new Cancelled(), new Cancelled());
    }

    @Test
    void aCompensationThatOvertakesItsStepBlocksIt() {
        inOneTransaction(this::cancel);
        inOneTransaction(this::book);

        assertThat(bookings).isZero();
        assertThat(undone).isEmpty();
        assertThat(sent).extracting(OutboxMessage::payload).containsExactly(new Cancelled());
    }

    @Test
    void theElementsOfAStepAreExecutedAndCompensatedApart() {
        inOneTransaction(asElement(0, this::book), asElement(1, this::book), asElement(1, this::book));
        inOneTransaction(asElement(1, this::cancel), asElement(2, this::cancel), asElement(2, this::book));

        assertThat(bookings).isEqualTo(2);
        assertThat(undone).containsExactly(new Booked(2));
    }

    @Test
    void otherIdsOfCommandsMakeNoElements() {
        var otherSaga = "00000000-0000-8000-9abc-def012340003";

        inOneTransaction(asCommand(otherSaga, this::book), asCommand("any text", this::book), this::book);

        assertThat(bookings).isOne();
    }

    @Test
    void aListenerOfListsIsRefusedBecauseItsElementsWouldCountAsOneStep() {
        for (var step : List.<Runnable>of(this::book, this::cancel)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> inOneTransaction(() -> CurrentMessage.duringList(step)))
                    .withMessageContainingAll("book", "takes a list");
        }

        assertThat(sent).isEmpty();
    }

    @Test
    void aWithdrawnCommandIsNotExecutedAndNotUndone() {
        new StoredSteps(JdbcClient.create(DATABASE), TABLES, this::append).withdrawn(withdrawalOf("first"));

        inOneTransaction(asCommand("first", this::book), asCommand("second", this::cancel));

        assertThat(bookings).isZero();
        assertThat(undone).isEmpty();
        assertThat(sent).extracting(OutboxMessage::payload).containsExactly(new Cancelled());
    }

    @Test
    void aCommandThatIsWithdrawnTooLateIsAnsweredAgain() {
        inOneTransaction(asCommand("first", this::book));

        new StoredSteps(JdbcClient.create(DATABASE), TABLES, this::append).withdrawn(withdrawalOf("first"));

        assertThat(sent)
                .extracting(OutboxMessage::id)
                .containsExactly(sent.getFirst().id(), sent.getFirst().id());
        assertThat(sent.getLast().causationId()).isEqualTo("first");
    }

    @Test
    void aStepWhoseActionThrewIsNotReportedAsUndone() {
        fail(() -> {
            throw new UncheckedIOException(new SocketTimeoutException());
        });

        assertThatIllegalStateException()
                .isThrownBy(() -> inOneTransaction(this::cancel))
                .withMessageContainingAll("the step book", "outside this database");
        assertThat(sent).isEmpty();
    }

    @Test
    void aStepThatSucceedsAfterAFailureIsUndoneAsUsual() {
        fail(() -> {
            throw new IllegalStateException();
        });

        inOneTransaction(this::book, this::cancel);

        assertThat(undone).containsExactly(new Booked(1));
    }

    @ParameterizedTest
    @CsvSource({
        "string_data_right_truncation, Unknown",
        "unique_violation, Unknown",
        "undefined_table, Unknown",
        "query_canceled, Unknown",
        "idle_in_transaction_session_timeout, Unknown",
        "serialization_failure, NeverTried",
        "deadlock_detected, NeverTried",
        "lock_not_available, NeverTried",
        "disk_full, NeverTried",
        "read_only_sql_transaction, NeverTried"
    })
    void onlyAnOutageOrAConflictOfTheStepsOwnDatabaseCountsAsNeverTried(String error, String outcome) {
        fail(() -> raise(DATABASE, error));

        assertThat(outcome().toString()).startsWith(outcome);
    }

    @Test
    void aLostConnectionCountsAsNeverTried() {
        fail(() -> JdbcClient.create(DATABASE)
                .sql("SELECT pg_terminate_backend(pg_backend_pid())")
                .query()
                .singleValue());

        assertThat(outcome()).isEqualTo(new StepOutcome.NeverTried<>());
    }

    @Test
    void aCommitThatIsRefusedLeavesTheOutcomeUnknown() {
        fail(() -> JdbcClient.create(DATABASE).sql("""
            CREATE TEMPORARY TABLE room (number int UNIQUE DEFERRABLE INITIALLY DEFERRED);
            INSERT INTO room VALUES (1), (1)\
            """).update());

        assertThat(outcome()).isInstanceOf(StepOutcome.Unknown.class);
    }

    private static void raise(DataSource database, String error) {
        JdbcClient.create(database)
                .sql("DO $$ BEGIN RAISE %s; END $$".formatted(error))
                .update();
    }

    @Test
    void aFailureOfAnotherDatabaseLeavesTheOutcomeUnknown() {
        var other = new DriverManagerDataSource(TestDatabase.jdbcUrl("sagas"), "sagas", "sagas");
        fail(() -> raise(other, "deadlock_detected"));

        assertThat(outcome()).isInstanceOf(StepOutcome.Unknown.class);
    }

    @Test
    void theKeyOfACallIsTheSameForEachAttemptAndForNoOtherStep() {
        var keys = new ArrayList<String>();
        Function<String, Runnable> failingCall = step -> () -> assertThatIllegalStateException()
                .isThrownBy(() -> steps.call("trip_replies", saga, step, HotelReply.class, key -> {
                    keys.add(key);
                    throw new IllegalStateException();
                }));

        asCommand("first", failingCall.apply("book")).run();
        asCommand("second", failingCall.apply("book")).run();
        asCommand("first", failingCall.apply("pay")).run();
        asElement(0, failingCall.apply("book")).run();
        asElement(1, failingCall.apply("book")).run();

        assertThat(keys.getFirst()).isEqualTo(keys.get(1));
        assertThat(keys.subList(1, 5)).doesNotHaveDuplicates();
        assertThat(outcome()).isEqualTo(new StepOutcome.Unknown<>(keys.getFirst()));
    }

    @Test
    void aConflictAfterACallDoesNotRepeatTheCall() {
        var appends = new AtomicInteger();
        var conflicting = new ParticipantInstance(DATABASE, TABLES, message -> {
            if (appends.incrementAndGet() < 3) {
                raise(DATABASE, "serialization_failure");
            }
            return append(message);
        });

        conflicting.steps.call("trip_replies", saga, "book", HotelReply.class, _ -> new Booked(++bookings));

        assertThat(sent).extracting(OutboxMessage::payload).containsExactly(new Booked(1));
    }

    @Test
    void aCallInATransactionIsRefusedWithTheRemedy() {
        assertThatIllegalStateException()
                .isThrownBy(() -> inOneTransaction(
                        () -> steps.call("trip_replies", saga, "book", HotelReply.class, _ -> new Booked(++bookings))))
                .withMessageContaining("NOT_SUPPORTED");
        assertThat(bookings).isZero();
    }

    @Test
    void aCommandThatIsWithdrawnDuringItsCallIsStillAnswered() {
        asCommand(
                        "first",
                        () -> steps.call("trip_replies", saga, "book", HotelReply.class, _ -> {
                            new StoredSteps(JdbcClient.create(DATABASE), TABLES, this::append)
                                    .withdrawn(withdrawalOf("first"));
                            return new Booked(7);
                        }))
                .run();

        assertThat(sent).extracting(OutboxMessage::payload).containsExactly(new Booked(7));
    }

    private void fail(Runnable action) {
        assertThatRuntimeException()
                .isThrownBy(() -> inOneTransaction(() -> steps.executeOnce(saga, "book", HotelReply.class, () -> {
                    action.run();
                    return new Booked(0);
                })));
    }

    private StepOutcome<HotelReply> outcome() {
        var outcomes = new ArrayList<StepOutcome<HotelReply>>();
        inOneTransaction(() -> steps.compensate("trip_replies", saga, "book", HotelReply.class, outcome -> {
            outcomes.add(outcome);
            return new Cancelled();
        }));
        return outcomes.getFirst();
    }

    private Envelope withdrawalOf(String commandId) {
        return new Envelope(
                "", "", "", commandId, Instant.EPOCH, "", "", "", saga.toString(), new byte[0], "commands", 0, 0);
    }

    @MessageType("Booked.v1")
    record BookedSuite(String suite) {}

    @Test
    void aStoredReplyThatNoLongerFitsStopsTheCompensationAndNamesTheField() {
        inOneTransaction(() -> steps.executeOnce(saga, "book", BookedSuite.class, () -> new BookedSuite("royal")));

        assertThatIllegalStateException()
                .isThrownBy(() -> inOneTransaction(this::cancel))
                .withMessageContaining("room is missing");

        assertThat(sent).hasSize(1);
    }

    private Runnable asElement(int index, Runnable handler) {
        return asCommand("00000000-0000-8000-%s000%s".formatted(saga.toString().substring(19, 32), index), handler);
    }

    private static Runnable asCommand(String id, Runnable handler) {
        var command = new Envelope(id, "", "", "", Instant.EPOCH, "", "", "", "", new byte[0], "commands", 0, 0);
        return () -> CurrentMessage.during(command, handler);
    }

    private void book() {
        steps.executeOnce("trip_replies", saga, "book", HotelReply.class, () -> new Booked(++bookings));
    }

    private void cancel() {
        steps.compensate("trip_replies", saga, "book", HotelReply.class, undone::add, new Cancelled());
    }

    private UUID append(OutboxMessage message) {
        sent.add(message);
        return Objects.requireNonNull(message.id());
    }

    private static void inOneTransaction(Runnable... handlers) {
        new TransactionTemplate(new JdbcTransactionManager(DATABASE))
                .executeWithoutResult(_ -> List.of(handlers).forEach(Runnable::run));
    }
}
