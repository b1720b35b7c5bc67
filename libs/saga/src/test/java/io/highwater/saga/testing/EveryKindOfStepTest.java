package io.highwater.saga.testing;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.saga.engine.Leg;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.TimelineEntry;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.BookCar;
import io.highwater.saga.engine.TripSaga.BookRoom;
import io.highwater.saga.engine.TripSaga.CallOff;
import io.highwater.saga.engine.TripSaga.CalledOff;
import io.highwater.saga.engine.TripSaga.CancelCar;
import io.highwater.saga.engine.TripSaga.CancelRoom;
import io.highwater.saga.engine.TripSaga.CarBooked;
import io.highwater.saga.engine.TripSaga.CarCancelled;
import io.highwater.saga.engine.TripSaga.Denied;
import io.highwater.saga.engine.TripSaga.OverBudget;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Pay;
import io.highwater.saga.engine.TripSaga.PrintTicket;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.RoomCancelled;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import io.highwater.saga.engine.TripSaga.Trip;
import org.junit.jupiter.api.Test;

class EveryKindOfStepTest {
    private final SagaTester<Trip> tester = SagaTester.of(TripSaga.business(TIMING), "a", new Trip("ada"))
            .replies(BookRoom.class, _ -> new RoomBooked())
            .replies(CancelRoom.class, _ -> new RoomCancelled())
            .replies(BookCar.class, _ -> new CarBooked())
            .replies(CancelCar.class, _ -> new CarCancelled())
            .replies(Pay.class, _ -> new Paid())
            .replies(PrintTicket.class, _ -> new TicketPrinted())
            .replies(CallOff.class, _ -> new CalledOff())
            .replies(Object.class, _ -> new Sorry("SORRY"));

    @Test
    void waitsAndLocalStepsFailInEachOfTheirWays() {
        var outcomes = tester.signals(new Approved("boss"))
                .signals(new Denied())
                .refusesWith(new OverBudget())
                .runUnderEveryFailure();

        assertThat(outcomes)
                .extracting(it -> it.failure().reason())
                .containsOnly("", "SORRY", "DENIED", "OVER_BUDGET", "FAILED", "TIMED_OUT", "CANCELLED");
        assertThat(outcomes)
                .flatExtracting(Outcome::faults)
                .contains(new Fault.Early("approval"), new Fault.Down(Leg.COMPENSATION, "budget"));
        assertThat(outcomes)
                .filteredOn(it ->
                        it.timeline().stream().noneMatch(entry -> entry.what() == TimelineEntry.What.OPERATOR_SKIPPED))
                .allMatch(it -> it.status() == SagaStatus.COMPLETED
                        ? new Trip("ada+budget+room+car+boss+invoice").equals(it.data())
                        : it.ran(Leg.ACTION, "budget") == it.ran(Leg.COMPENSATION, "budget"));
    }

    @Test
    void onlyTheMessageOfAWaitCanBeEarly() {
        assertThatThrownBy(() -> tester.signals(new Approved("boss")).run(new Fault.Early("aproval")))
                .hasMessageContaining("aproval is no wait");
    }

    @Test
    void aMissingMessageIsNamed() {
        assertThatThrownBy(tester::run).hasMessageContaining("the test lacks signals(new Approved(…))");
    }
}
