package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.SagaEvent.DeadlinePassed;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.TripSaga.BookRoom;
import io.highwater.saga.engine.TripSaga.BookSeat;
import io.highwater.saga.engine.TripSaga.CallOff;
import io.highwater.saga.engine.TripSaga.CalledOff;
import io.highwater.saga.engine.TripSaga.CancelRoom;
import io.highwater.saga.engine.TripSaga.CancelSeat;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Pay;
import io.highwater.saga.engine.TripSaga.PrintTicket;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.RoomCancelled;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.SeatCancelled;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests the effects of replies and timeouts. Operator actions are covered by [OperationTest].
class SagaMachineTest {
    private final SagaDriver trip = SagaDriver.started();

    @Test
    void startSendsTheFirstCommand() {
        assertThat(trip.takeSent()).containsExactly(new BookSeat("ada"));
        assertThat(trip.step("seat")).isEqualTo(StepStatus.IN_FLIGHT);
        assertThat(trip.state.wakeUp()).contains(trip.now.plusSeconds(10));
    }

    @Test
    void eachSuccessSendsTheNextCommand() {
        trip.replied(new SeatBooked(), new RoomBooked(), new Paid());

        assertThat(trip.takeSent())
                .containsExactly(new BookSeat("ada"), new BookRoom("ada"), new Pay("ada"), new PrintTicket("ada"));
        assertThat(trip.state.status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void theLastSuccessCompletes() {
        trip.replied(new SeatBooked(), new RoomBooked(), new Paid(), new TicketPrinted());

        assertThat(trip.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(trip.state.wakeUp()).isEmpty();
        assertThat(trip.history()).endsWith(What.STEP_SUCCEEDED, What.COMPLETED);
    }

    @Test
    void refusalOfTheFirstStepOnlyRejects() {
        trip.takeSent();

        trip.repliedWithCause(new Sorry("FULL"), Replied.UNSTATED);

        assertThat(trip.takeSent()).containsExactly(new CallOff("ada", "FULL"));
        assertThat(trip.step("seat")).isEqualTo(StepStatus.REFUSED);
    }

    @Test
    void refusalUndoesTheEarlierStepsButNotTheRefusedOne() {
        trip.replied(new SeatBooked(), new Sorry("FULL"), new SeatCancelled());

        assertThat(trip.takeSent())
                .containsExactly(
                        new BookSeat("ada"), new BookRoom("ada"), new CancelSeat("ada"), new CallOff("ada", "FULL"));
    }

    @Test
    void refusedPivotUndoesEverythingInReverse() {
        trip.replied(new SeatBooked(), new RoomBooked());
        trip.takeSent();

        trip.repliedWithCause(new Sorry("BROKE"), Replied.UNSTATED)
                .replied(new RoomCancelled(), new SeatCancelled(), new CalledOff());

        assertThat(trip.takeSent())
                .containsExactly(new CancelRoom("ada"), new CancelSeat("ada"), new CallOff("ada", "BROKE"));
        assertThat(trip.state.status()).isEqualTo(SagaStatus.REJECTED);
        assertThat(trip.state.failure()).isEqualTo(new Failure("BROKE", "sorry"));
    }

    @Test
    void silenceMakesTheStepUnknownAndSendsTheSameCommandAgain() {
        trip.silentFor(1);

        assertThat(trip.sent).hasSize(2);
        assertThat(trip.sent.get(1)).isEqualTo(trip.sent.get(0));
        assertThat(trip.step("seat")).isEqualTo(StepStatus.UNKNOWN);
        assertThat(trip.state.status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void eachWaitIsTwiceAsLongUpToTheLongest() {
        trip.silentFor(1);
        assertThat(trip.state.wakeUp()).contains(trip.now.plusSeconds(20));

        trip.silentFor(1);
        assertThat(trip.state.wakeUp()).contains(trip.now.plusSeconds(20));
    }

    @Test
    void aReplyAfterSilenceStillCounts() {
        trip.silentFor(2).replied(new SeatBooked());

        assertThat(trip.lastCommand().message()).isEqualTo(new BookRoom("ada"));
        assertThat(trip.step("seat")).isEqualTo(StepStatus.SUCCEEDED);
    }

    @Test
    void silenceToTheEndCompensatesAndUndoesTheUnknownStepToo() {
        trip.replied(new SeatBooked());
        trip.takeSent();

        trip.silentFor(3).replied(new RoomCancelled(), new SeatCancelled());

        assertThat(trip.takeSent())
                .containsExactly(
                        new BookRoom("ada"),
                        new BookRoom("ada"),
                        new CancelRoom("ada"),
                        new CancelSeat("ada"),
                        new CallOff("ada", Failure.TIMED_OUT));
    }

    @Test
    void theSagasDeadlineCompensatesWhilePatienceIsLeft() {
        var hurried = new SagaDriver(
                new Timing(Duration.ofSeconds(15), TripSaga.TIMING.undecided(), TripSaga.TIMING.mustSucceed()));

        hurried.silentFor(2);

        assertThat(hurried.now).isEqualTo(hurried.state.startedAt().plusSeconds(15));
        assertThat(hurried.lastCommand().message()).isEqualTo(new CancelSeat("ada"));
        assertThat(hurried.state.failure().reason()).isEqualTo(Failure.TIMED_OUT);
    }

    @Test
    void aReplyAfterTheSagasDeadlineDoesNotGoOnForward() {
        trip.later(Duration.ofMinutes(6)).replied(new SeatBooked());

        assertThat(trip.lastCommand().message()).isEqualTo(new CancelSeat("ada"));
    }

    @Test
    void afterThePivotTheSagasDeadlineIsWithoutEffect() {
        trip.replied(new SeatBooked(), new RoomBooked())
                .later(Duration.ofMinutes(6))
                .replied(new Paid());

        assertThat(trip.lastCommand().message()).isEqualTo(new PrintTicket("ada"));
        assertThat(trip.state.status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void aSilentPivotIsNeverUndoneButNeedsAnOperator() {
        trip.replied(new SeatBooked(), new RoomBooked());
        trip.takeSent();

        trip.silentFor(5);

        assertThat(trip.takeSent()).hasSize(4).containsOnly(new Pay("ada"));
        assertThat(trip.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
        assertThat(trip.state.wakeUp()).isEmpty();
    }

    @Test
    void aSilentRetriableStepNeedsAnOperator() {
        trip.replied(new SeatBooked(), new RoomBooked(), new Paid()).silentFor(5);

        assertThat(trip.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
    }

    @Test
    void aSilentCompensationNeedsAnOperator() {
        trip.replied(new SeatBooked(), new Sorry("FULL")).silentFor(5);

        assertThat(trip.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
        assertThat(trip.step("seat")).isEqualTo(StepStatus.COMPENSATING);
    }

    @Test
    void aSilentRejectionNeedsAnOperator() {
        trip.replied(new Sorry("FULL")).silentFor(5);

        assertThat(trip.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
    }

    @Test
    void aReplyAfterAllEndsTheNeedForAnOperator() {
        trip.replied(new SeatBooked(), new RoomBooked()).silentFor(5).replied(new Paid());

        assertThat(trip.lastCommand().message()).isEqualTo(new PrintTicket("ada"));
        assertThat(trip.state.status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void aRefusalAfterAllEndsTheNeedForAnOperator() {
        trip.replied(new SeatBooked(), new RoomBooked()).silentFor(5).replied(new Sorry("BROKE"));

        assertThat(trip.state.status()).isEqualTo(SagaStatus.COMPENSATING);
    }

    @Test
    void aLateSuccessWhileCompensatingIsNotedAndIgnored() {
        trip.silentFor(3);
        var before = trip.state;

        trip.replied(new SeatBooked());

        assertThat(trip.state).isEqualTo(before);
        assertThat(trip.history()).endsWith(What.ANSWER_IGNORED);
    }

    @Test
    void aDuplicateReplyIsNotedAndIgnored() {
        var seat = trip.lastCommand().id();
        trip.replied(new SeatBooked());
        var before = trip.state;

        trip.repliedWithCause(new SeatBooked(), seat);

        assertThat(trip.state).isEqualTo(before);
        assertThat(trip.history()).endsWith(What.ANSWER_IGNORED);
    }

    @Test
    void aReplyToAnotherCommandIsIgnoredThoughItsTypeFits() {
        trip.replied(new SeatBooked());
        var room = trip.lastCommand().id();
        trip.replied(new RoomBooked());

        trip.repliedWithCause(new Sorry("LATE"), room);

        assertThat(trip.state.status()).isEqualTo(SagaStatus.RUNNING);
        assertThat(trip.step("pay")).isEqualTo(StepStatus.IN_FLIGHT);
    }

    @Test
    void repliesAfterTheEndAreIgnored() {
        trip.replied(new Sorry("FULL"), new CalledOff());
        trip.takeSent();

        trip.repliedWithCause(new SeatBooked(), Replied.UNSTATED);

        assertThat(trip.takeSent()).isEmpty();
        assertThat(trip.state.status()).isEqualTo(SagaStatus.REJECTED);
    }

    @Test
    void wakingTooEarlyDoesNothing() {
        var before = trip.state;

        trip.later(Duration.ofSeconds(9)).on(new DeadlinePassed());

        assertThat(trip.state).isEqualTo(before);
        assertThat(trip.timeline).hasSize(2);
    }

    @Test
    void startingAgainIsOnlyNoted() {
        var before = trip.state;

        trip.on(new SagaEvent.StartedAgain());

        assertThat(trip.state).isEqualTo(before);
        assertThat(trip.history()).endsWith(What.START_IGNORED);
    }

    @Test
    void commandsOfOneSagaHaveDifferentIds() {
        trip.replied(new SeatBooked(), new RoomBooked());
        trip.repliedWithCause(new Sorry("BROKE"), Replied.UNSTATED).replied(new RoomCancelled(), new SeatCancelled());

        assertThat(trip.sent).hasSize(6).extracting(Decision.Command::id).doesNotHaveDuplicates();
    }

    @Test
    void aStepMayHavePatienceOfItsOwn() {
        var steps = Map.of("seat", new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 1));
        var timing =
                new Timing(Duration.ofMinutes(5), TripSaga.TIMING.undecided(), TripSaga.TIMING.mustSucceed(), steps);

        var impatient = new SagaDriver(timing).silentFor(1);

        assertThat(impatient.lastCommand().message()).isEqualTo(new CancelSeat("ada"));
    }

    @Test
    void aCancelCompensatesWithTheStepInFlight() {
        trip.replied(new SeatBooked());

        trip.on(new SagaEvent.CancelRequested("ill"));

        assertThat(trip.lastCommand().message()).isEqualTo(new CancelRoom("ada"));
        assertThat(trip.state.failure()).isEqualTo(new Failure(Failure.CANCELLED, "ill"));
    }

    @Test
    void aCancelThatLostTheRaceIsOnlyNoted() {
        trip.replied(new SeatBooked(), new RoomBooked());
        var before = trip.state;

        trip.on(new SagaEvent.CancelRequested("ill"));

        assertThat(trip.state).isEqualTo(before);
        assertThat(trip.history()).endsWith(TimelineEntry.What.CANCEL_IGNORED);
    }

    @Test
    void aSagaWithoutARejectionEndsWithItsLastCompensation() {
        var quiet = new SagaDriver(SagaDefinition.of("trip", 1, TripSaga.Trip.class)
                .step(TripSaga.seat())
                .step(TripSaga.pay())
                .repliesOn("trip_replies")
                .build());

        quiet.replied(new SeatBooked(), new Sorry("BROKE"), new SeatCancelled());

        assertThat(quiet.state.status()).isEqualTo(SagaStatus.REJECTED);
    }

    @Test
    void aRefusalWithoutAReasonIsStillARefusal() {
        var pay = Exchange.<TripSaga.Trip>ask("payments", _ -> new Pay("ada"), Paid.class)
                .orRefusal(Sorry.class, _ -> new Failure("", ""));
        var curt = new SagaDriver(TripSaga.version(1, TripSaga.TIMING)
                .step(Step.pivot("pay", pay))
                .build());

        curt.replied(new Sorry(""), new CalledOff());

        assertThat(curt.state.status()).isEqualTo(SagaStatus.REJECTED);
    }

    @Test
    void aSecondCancelChangesNothing() {
        trip.on(new SagaEvent.CancelRequested("ill"));
        var before = trip.state;

        trip.on(new SagaEvent.CancelRequested("really"));

        assertThat(trip.state).isEqualTo(before);
    }

    @Test
    void aCancelOfASuspendedSagaIsCarriedOutWhenItIsResumed() {
        trip.operated(Operation.Action.SUSPEND).on(new SagaEvent.CancelRequested("ill"));
        trip.takeSent();

        trip.operated(Operation.Action.RESUME);

        assertThat(trip.takeSent()).containsExactly(new CancelSeat("ada"));
    }
}
