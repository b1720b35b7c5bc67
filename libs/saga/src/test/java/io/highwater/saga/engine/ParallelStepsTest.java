package io.highwater.saga.engine;

import static io.highwater.saga.engine.Leg.ACTION;
import static io.highwater.saga.engine.Leg.COMPENSATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.saga.engine.Decision.Refused;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.engine.TripSaga.BookCar;
import io.highwater.saga.engine.TripSaga.BookRoom;
import io.highwater.saga.engine.TripSaga.BookSeat;
import io.highwater.saga.engine.TripSaga.CancelCar;
import io.highwater.saga.engine.TripSaga.CancelRoom;
import io.highwater.saga.engine.TripSaga.CancelSeat;
import io.highwater.saga.engine.TripSaga.CarBooked;
import io.highwater.saga.engine.TripSaga.CarCancelled;
import io.highwater.saga.engine.TripSaga.MapSent;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Pay;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.RoomCancelled;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.SendMap;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests parallel steps: a room and a car are booked after the seat, and the ticket and the map are sent together.
class ParallelStepsTest {
    private final SagaDriver trip = new SagaDriver(TripSaga.parallel(TripSaga.TIMING)).replied(new SeatBooked());

    @Test
    void theCommandsGoOutTogetherAndTheNextStepWaitsForAllReplies() {
        trip.repliedTo(ACTION, "car", new CarBooked());
        assertThat(trip.takeSent()).containsExactly(new BookSeat("ada"), new BookRoom("ada"), new BookCar("ada"));

        trip.repliedTo(ACTION, "room", new RoomBooked());

        assertThat(trip.takeSent()).containsExactly(new Pay("ada"));
    }

    @Test
    void aRefusalCompensatesTheStepInFlightBesideIt() {
        trip.takeSent();

        trip.repliedTo(ACTION, "car", new Sorry("NO_CAR"));

        assertThat(trip.takeSent()).containsExactly(new CancelRoom("ada"));
    }

    @Test
    void aCancelCompensatesThemTogetherAndTheEarlierStepAfterBoth() {
        trip.takeSent();

        trip.on(new SagaEvent.CancelRequested("ill")).repliedTo(COMPENSATION, "car", new CarCancelled());
        assertThat(trip.takeSent()).containsExactly(new CancelRoom("ada"), new CancelCar("ada"));

        trip.repliedTo(COMPENSATION, "room", new RoomCancelled());
        assertThat(trip.takeSent()).containsExactly(new CancelSeat("ada"));
    }

    @Test
    void onlyTheSilentStepIsAskedAgainAndThenBothAreCompensated() {
        trip.repliedTo(ACTION, "room", new RoomBooked()).takeSent();

        trip.silentFor(3);

        assertThat(trip.takeSent())
                .containsExactly(new BookCar("ada"), new BookCar("ada"), new CancelRoom("ada"), new CancelCar("ada"));
        assertThat(trip.state.failure()).isEqualTo(new Failure(Failure.TIMED_OUT, "no answer to car"));
    }

    @Test
    void aReplyThatNamesNoCommandCountsOnlyIfItsTypeTellsTheStep() {
        trip.repliedWithCause(new CarBooked(), Replied.UNSTATED);

        assertThat(trip.step("car")).isEqualTo(StepStatus.SUCCEEDED);
        assertThat(trip.step("room")).isEqualTo(StepStatus.IN_FLIGHT);
        assertThatThrownBy(() -> trip.repliedWithCause(new Sorry("?"), Replied.UNSTATED))
                .hasMessage("Sorry fits room and car, so it must name its command in ce_causationid");
    }

    @Test
    void anOperatorIsNeededForOneStepWhileTheOtherIsStillAsked() {
        trip.repliedTo(ACTION, "car", new CarBooked())
                .repliedTo(ACTION, "room", new RoomBooked())
                .replied(new Paid());
        trip.silentFor(5).operated(Action.RETRY, "map").takeSent();

        trip.silentFor(1);
        assertThat(trip.takeSent()).containsExactly(new SendMap("ada"));
        assertThat(trip.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);

        trip.repliedTo(ACTION, "ticket", new TicketPrinted());
        assertThat(trip.state.status()).isEqualTo(SagaStatus.RUNNING);

        trip.repliedTo(ACTION, "map", new MapSent());
        assertThat(trip.state.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void aSkipMustNameItsStep() {
        assertThat(trip.decide(Action.SKIP_STEP))
                .isEqualTo(new Refused("the saga waits for room and car: name the step to skip"));

        trip.operated(Action.SKIP_STEP, "room").repliedTo(ACTION, "car", new CarBooked());

        assertThat(trip.lastCommand().message()).isEqualTo(new Pay("ada"));
    }

    @Test
    void aResumeAsksOnlyForWhatIsStillMissing() {
        trip.operated(Action.SUSPEND)
                .repliedTo(ACTION, "room", new RoomBooked())
                .takeSent();

        trip.later(Duration.ofHours(1)).operated(Action.RESUME);

        assertThat(trip.takeSent()).containsExactly(new BookCar("ada"));
    }
}
