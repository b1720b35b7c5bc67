package io.highwater.saga.engine;

import static io.highwater.saga.engine.Leg.ACTION;
import static io.highwater.saga.engine.Leg.COMPENSATION;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Decision.Refused;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.PrintTicket;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SkippedStepsTest {
    private final SagaDriver trip = SagaDriver.started();

    @Test
    void aSkipWithdrawsItsCommand() {
        trip.operated(Action.SKIP_STEP);

        assertThat(trip.withdrawn).containsExactly(idOf(ACTION, "seat"));
    }

    @Test
    void aCommandThatWasNeverSentIsNotWithdrawn() {
        trip.operated(Action.SUSPEND).replied(new SeatBooked()).operated(Action.SKIP_STEP);

        assertThat(trip.withdrawn).isEmpty();
    }

    @Test
    void aSkippedCompensationTakesItsActionWithIt() {
        trip.operated(Action.COMPENSATE).operated(Action.SKIP_STEP);
        assertThat(trip.withdrawn).containsExactly(idOf(ACTION, "seat"), idOf(COMPENSATION, "seat"));

        trip.repliedTo(ACTION, "seat", new SeatBooked());

        assertThat(trip.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
    }

    @Test
    void aStepThatRunsAfterAllNeedsAnOperatorUntilResolvedWhileTheOthersGoOn() {
        trip.operated(Action.SKIP_STEP).repliedTo(ACTION, "seat", new SeatBooked());
        trip.replied(new RoomBooked(), new Paid());

        assertThat(trip.lastCommand().message()).isEqualTo(new PrintTicket("ada"));
        assertThat(trip.state.openByUrgency().getFirst().step()).isEqualTo("seat");
        assertThat(trip.machine.operate(
                        trip.saga, trip.state, new Operation(Action.RETRY, "seat", "olga", "why"), trip.now))
                .isEqualTo(new Refused("seat was skipped, but has run after all: resolve it"));
        assertThat(trip.replied(new TicketPrinted()).state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);

        trip.operated(Action.RESOLVE).repliedTo(ACTION, "seat", new SeatBooked());

        assertThat(trip.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(trip.history()).containsOnlyOnce(What.COMPLETED, What.OPERATOR_NEEDED, What.OPERATOR_RESOLVED);
    }

    @Test
    void aLateReplyThatNamesNoCommandIsKnownByItsType() {
        trip.operated(Action.SKIP_STEP).replied(new RoomBooked(), new Paid(), new TicketPrinted());

        assertThat(trip.signalled(new SeatBooked()).state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
    }

    @Test
    void aLateRefusalHasDoneNothing() {
        trip.operated(Action.SKIP_STEP).repliedTo(ACTION, "seat", new Sorry("FULL"));

        assertThat(trip.state.status()).isEqualTo(SagaStatus.RUNNING);
        assertThat(trip.decide(Action.RESOLVE)).isInstanceOf(Refused.class);
    }

    @Test
    void aRebuiltSagaKnowsThatASkippedStepHasRun() {
        var seat = idOf(ACTION, "seat");
        var history =
                new SagaHistory(trip.now, Set.of(seat), Map.of(seat, new SeatBooked()), Failure.NONE, Set.of(seat));

        var rebuilt = (Decision.Moved) trip.machine.replay(trip.saga, history, "olga", "restored", trip.now);

        assertThat(rebuilt.state().ranAfterSkip())
                .extracting(SagaState.Withdrawn::step)
                .containsExactly("seat");
    }

    private UUID idOf(Leg leg, String step) {
        return CommandIds.of(trip.saga.id(), leg, step);
    }
}
