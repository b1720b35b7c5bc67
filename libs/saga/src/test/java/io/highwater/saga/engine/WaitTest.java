package io.highwater.saga.engine;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.CancelSeat;
import io.highwater.saga.engine.TripSaga.Denied;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Pay;
import io.highwater.saga.engine.TripSaga.PrintTicket;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.Trip;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitTest {
    private static final Wait<Trip> SIGNATURE = Step.waitFor("signature", Approved.class, Duration.ofDays(3));

    private final SagaDriver trip = after(TripSaga.seat(), TripSaga.approval());

    @Test
    void theDeadlineOfTheSagaDoesNotRunMeanwhile() {
        trip.replied(new SeatBooked()).later(Duration.ofDays(2)).on(new SagaEvent.DeadlinePassed());
        assertThat(trip.state.status()).isEqualTo(SagaStatus.WAITING);

        assertThat(trip.signalled(new Approved("boss")).takeSent()).endsWith(new PrintTicket("ada+boss"));
    }

    @Test
    void withoutItsMessageTheSagaCompensates() {
        trip.replied(new SeatBooked()).silentFor(1).signalled(new Approved("late"));

        assertThat(trip.now).isEqualTo("2026-01-04T00:00:00Z");
        assertThat(trip.state.failure().reason()).isEqualTo(Failure.TIMED_OUT);
        assertThat(trip.takeSent()).endsWith(new CancelSeat("ada"));
    }

    @Test
    void theFirstEarlyMessageCounts() {
        trip.signalled(new Denied()).signalled(new Approved("boss")).replied(new SeatBooked());

        assertThat(trip.state.failure().reason()).isEqualTo("DENIED");
    }

    @Test
    void anEarlyMessageForAnOmittedWaitChangesNothing() {
        var saga = after(TripSaga.seat(), TripSaga.approval().onlyIf(_ -> false));

        assertThat(saga.signalled(new Approved("boss"))
                        .replied(new SeatBooked())
                        .takeSent())
                .endsWith(new PrintTicket("ada"));
    }

    @Test
    void afterThePivotItCallsAnOperatorUnlessItMayGoOn() {
        var strict = after(TripSaga.pay(), SIGNATURE).replied(new Paid()).silentFor(1);
        var lenient = after(TripSaga.pay(), SIGNATURE.continueOnTimeout())
                .replied(new Paid())
                .silentFor(1);

        assertThat(strict.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
        assertThat(strict.operated(Action.RETRY).state.wakeUp()).contains(strict.now.plus(Duration.ofDays(3)));
        assertThat(lenient.takeSent()).endsWith(new PrintTicket("ada"));
    }

    @Test
    void anOperatorDoesNotMoveItsEnd() {
        var end = trip.replied(new SeatBooked()).state.wakeUp();
        assertThat(trip.decide(Action.RETRY)).isInstanceOf(Decision.Refused.class);
        assertThat(trip.decide(Action.SKIP_STEP)).isInstanceOf(Decision.Refused.class);

        trip.operated(Action.SUSPEND).later(Duration.ofDays(9)).on(new SagaEvent.DeadlinePassed());

        assertThat(trip.operated(Action.RESUME).state.wakeUp()).isEqualTo(end);
    }

    @Test
    void waitsSideBySideNeedAllTheirEnds() {
        var saga = new SagaDriver(TripSaga.version(1, TIMING)
                .parallel(SIGNATURE, Step.waitFor("cool-off", Duration.ofDays(1)))
                .step(TripSaga.pay())
                .build());

        assertThat(saga.silentFor(1).later(Duration.ofDays(1)).takeSent()).isEmpty();
        assertThat(saga.signalled(new Approved("boss")).takeSent()).containsExactly(new Pay("ada"));
    }

    @Test
    void aDeadlineDoesNotCountBeforeTheMessagesUpToItWereRead() {
        var saga = new SagaDriver(TripSaga.version(1, TIMING)
                .parallel(SIGNATURE, Step.waitFor("cool-off", Duration.ofDays(1)))
                .build());

        var moved = saga.machine.passDeadlines(
                saga.saga, saga.state, saga.state.wakeUp().orElseThrow(), saga.now.plus(Duration.ofDays(4)));

        assertThat(moved.state().awaiting()).extracting(Awaiting::step).containsExactly("signature");
    }

    @Test
    void anEarlyMessageThatCannotBeUsedMakesRoomForABetterOne() {
        var saga = after(
                TripSaga.pay(),
                SIGNATURE.onMessage(
                        Approved.class, (data, it) -> data.plus(it.by().substring(0, 1))));

        saga.signalled(new Approved("")).replied(new Paid()).signalled(new Approved("boss"));

        assertThat(saga.takeSent()).endsWith(new PrintTicket("ada+b"));
    }

    @Test
    void aTimeFromTheDataIsOneThatADatabaseKnows() {
        for (var time : List.of(Instant.MIN, Instant.MAX)) {
            var saga = after(TripSaga.seat(), Step.waitUntil("then", _ -> time)).replied(new SeatBooked());

            assertThat(saga.state.wakeUp().orElseThrow()).isBetween("2026-01-01T00:00:00Z", "2126-01-01T00:00:00Z");
        }
    }

    @Test
    void whatCouldNotWorkIsRefusedWhenItIsDefined() {
        assertThatThrownBy(() -> after(TripSaga.pay(), TripSaga.approval())).hasMessageContaining("after the decision");
        assertThatThrownBy(() -> after(SIGNATURE, TripSaga.approval())).hasMessageContaining("a message of its own");
        assertThatThrownBy(() -> Step.waitFor("back", Duration.ofDays(-1))).hasMessageContaining("from 0");
    }

    private static SagaDriver after(Step<Trip> first, Step<Trip> wait) {
        return new SagaDriver(TripSaga.version(1, TIMING)
                .step(first)
                .step(wait)
                .step(TripSaga.ticket())
                .build());
    }
}
