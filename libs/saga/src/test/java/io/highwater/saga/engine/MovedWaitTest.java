package io.highwater.saga.engine;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.contracts.MessageType;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.BookSeat;
import io.highwater.saga.engine.TripSaga.CalledOff;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.PrintTicket;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.testing.Fault;
import io.highwater.saga.testing.Outcome;
import io.highwater.saga.testing.SagaTester;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MovedWaitTest {
    private static final Wait<Trip> DEPARTURE = movable(Step.waitUntil("departure", MovedWaitTest::departure));
    private static final Wait<Trip> REMINDER =
            Step.waitUntil("reminder", trip -> departure(trip).minus(Duration.ofDays(1)));
    private static final Wait<Trip> SIGNATURE = movable(Step.waitFor("signature", Approved.class, Duration.ofDays(3)));

    @MessageType("Postponed.v1")
    record Postponed(String days) {}

    @Test
    void theWaitFollowsTheDataBothWays() {
        var trip = saga(DEPARTURE);

        assertThat(trip.signalled(new Postponed("5")).state.wakeUp()).contains(day(15));
        assertThat(trip.signalled(new Postponed("-12")).state.wakeUp()).contains(day(3));
        assertThat(trip.silentFor(1).takeSent()).containsExactly(new PrintTicket("ada+5+-12"));
    }

    @Test
    void theFormerTimeNoLongerEndsIt() {
        var trip = saga(DEPARTURE).signalled(new Postponed("5"));

        trip.later(Duration.ofDays(12)).on(new SagaEvent.DeadlinePassed());

        assertThat(trip.state.status()).isEqualTo(SagaStatus.WAITING);
    }

    @Test
    void aTimeInThePastIsDueAtOnce() {
        var trip = saga(DEPARTURE).later(Duration.ofDays(4));

        assertThat(trip.signalled(new Postponed("-9")).state.wakeUp()).contains(trip.now);
    }

    @Test
    void anEarlierWaitFollowsTheDataToo() {
        var trip = saga(REMINDER, DEPARTURE).signalled(new Postponed("5"));

        assertThat(trip.state.wakeUp()).contains(day(14));
        assertThat(trip.silentFor(1).state.wakeUp()).contains(day(15));
    }

    @Test
    void aMessageThatSeveralWaitsNameChangesTheDataOnce() {
        var trip = saga(TripSaga.seat(), movable(REMINDER), DEPARTURE);

        trip.signalled(new Postponed("1")).replied(new SeatBooked()).signalled(new Postponed("2"));

        assertThat(trip.silentFor(2).takeSent()).endsWith(new PrintTicket("ada+1+2"));
    }

    @Test
    void onlyADurationThatNamesTheMessageBeginsAnew() {
        var trip = new SagaDriver(TripSaga.version(1, TIMING)
                .parallel(SIGNATURE, Step.waitFor("cool-off", Duration.ofDays(3)), REMINDER)
                .build());

        trip.later(Duration.ofDays(2)).signalled(new Postponed("5"));

        assertThat(trip.state.awaiting()).extracting(Awaiting::dueAt).containsExactly(day(6), day(4), day(14));
    }

    @Test
    void earlyMessagesLeaveARepeatedCommandEqualAndCountInTheirOrder() {
        var trip = saga(TripSaga.seat(), DEPARTURE);

        Stream.of("1", "2", "1").map(Postponed::new).forEach(trip::signalled);

        assertThat(trip.silentFor(1).sent).extracting(it -> it.message()).containsOnly(new BookSeat("ada"));
        assertThat(trip.replied(new SeatBooked()).state.wakeUp()).contains(day(14));
        assertThat(trip.saga.data()).isEqualTo(new Trip("ada+1+2+1"));
    }

    @Test
    void aMessageThatThrowsFailsItselfOrNeedsAnOperatorIfItCameEarly() {
        var early = saga(TripSaga.seat(), DEPARTURE).signalled(new Postponed("soon"));

        early.signalled(new Postponed("1")).replied(new SeatBooked());

        assertThat(early.history()).containsOnlyOnce(What.CODE_FAILED);
        assertThat(early.saga.earlyMoves()).hasSize(2);
        assertThat(early.operated(Action.RETRY).state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
        assertThat(early.operated(Action.RESOLVE).state.wakeUp()).contains(day(11));
        assertThatThrownBy(() -> early.signalled(new Postponed("soon"))).isInstanceOf(NumberFormatException.class);
    }

    @Test
    void aMessageAfterTheWaitOrAfterACancellationIsIgnored() {
        var late = saga(DEPARTURE).silentFor(1).signalled(new Postponed("1"));
        var cancelled =
                saga(TripSaga.seat(), DEPARTURE).operated(Action.COMPENSATE).signalled(new Postponed("1"));

        assertThat(late.history()).endsWith(What.ANSWER_IGNORED);
        assertThat(cancelled.history()).endsWith(What.ANSWER_IGNORED);
    }

    @Test
    void aWaitThatHasCalledAnOperatorGoesOnWithItsNewTime() {
        var trip = saga(TripSaga.pay(), SIGNATURE).replied(new Paid()).silentFor(1);
        assertThat(trip.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);

        assertThat(trip.signalled(new Postponed("0")).state.status()).isEqualTo(SagaStatus.WAITING);
    }

    @Test
    void aMessageCannotBothMoveAWaitAndEndAStep() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> saga(SIGNATURE.movedBy(Approved.class, (trip, _) -> trip)))
                .withMessageContaining("Approved both moves signature and ends a step");
    }

    @Test
    void theTesterAndTheDiagramKnowTheMessage() {
        var definition = definition(movable(REMINDER), DEPARTURE);

        var outcomes = SagaTester.of(definition, "a", new Trip("ada"))
                .signals(new Postponed("5"))
                .replies(PrintTicket.class, _ -> new TicketPrinted())
                .replies(Object.class, _ -> new CalledOff())
                .runUnderEveryFailure();

        assertThat(outcomes).flatExtracting(Outcome::faults).contains(new Fault.Early("departure"));
        assertThat(outcomes)
                .filteredOn(it -> it.status() == SagaStatus.COMPLETED)
                .extracting(Outcome::data)
                .containsOnly(new Trip("ada+5"));
        assertThat(definition.toMermaid()).contains("step2 -- \"moved by Postponed\" --> step2");
    }

    private static Wait<Trip> movable(Wait<Trip> wait) {
        return wait.movedBy(Postponed.class, (trip, it) -> trip.plus(String.valueOf(Integer.parseInt(it.days()))));
    }

    /// Returns January 10, plus the numbers of days that are appended to the traveller's name.
    private static Instant departure(Trip trip) {
        return day(10
                + Stream.of(trip.traveller().split("\\+"))
                        .skip(1)
                        .mapToInt(Integer::parseInt)
                        .sum());
    }

    private static Instant day(int ofJanuary) {
        return Instant.parse("2025-12-31T00:00:00Z").plus(Duration.ofDays(ofJanuary));
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static SagaDriver saga(Step<Trip>... steps) {
        return new SagaDriver(definition(steps));
    }

    @SafeVarargs
    private static SagaDefinition<Trip> definition(Step<Trip>... steps) {
        var builder = TripSaga.version(1, TIMING);
        for (var step : steps) {
            builder.step(step);
        }
        return builder.step(TripSaga.ticket()).build();
    }
}
