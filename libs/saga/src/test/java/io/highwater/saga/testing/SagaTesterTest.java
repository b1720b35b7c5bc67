package io.highwater.saga.testing;

import static io.highwater.saga.engine.Leg.ACTION;
import static io.highwater.saga.engine.Leg.COMPENSATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.engine.Step;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.BookSeat;
import io.highwater.saga.engine.TripSaga.CallOff;
import io.highwater.saga.engine.TripSaga.CalledOff;
import io.highwater.saga.engine.TripSaga.CancelSeat;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Pay;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.SeatCancelled;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.engine.TripSaga.TripCommand;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SagaTesterTest {
    private final SagaDefinition.Builder<Trip> trip = TripSaga.version(1, TripSaga.TIMING);

    @Test
    void aRunPlaysItsFaults() {
        var outcome = tester(trip.step(TripSaga.seat()).step(TripSaga.pay()))
                .run(new Fault.Refused("pay", Sorry.class), new Fault.Down(COMPENSATION, "seat"));

        assertThat(outcome.messages())
                .containsExactly(new BookSeat("ada"), new Pay("ada"), new CancelSeat("ada"), new CallOff("ada", "NO"));
        assertThat(outcome.status()).isEqualTo(SagaStatus.REJECTED);
        assertThat(outcome.neededOperator()).isTrue();
    }

    @Test
    void everyFailureIncludesThoseOfCompensations() {
        var outcomes = tester(trip.step(TripSaga.seat()).step(TripSaga.pay())).runUnderEveryFailure();

        assertThat(outcomes)
                .extracting(Outcome::faults)
                .doesNotHaveDuplicates()
                .contains(
                        List.of(),
                        List.of(new Fault.Down(ACTION, "pay")),
                        List.of(new Fault.Skipped(ACTION, "pay")),
                        List.of(new Fault.Cancelled("seat"), new Fault.SkippedTooLate(COMPENSATION, "seat")),
                        List.of(new Fault.Cancelled("seat"), new Fault.ReplyLost(COMPENSATION, "seat")));
        assertThat(outcomes)
                .extracting(outcome -> outcome.failure().reason())
                .containsOnly("", "NO", Failure.TIMED_OUT, Failure.CANCELLED);
    }

    @Test
    void onlyASkipThatComesTooLateNeedsAnOperator() {
        var tester = tester(trip.step(TripSaga.seat()).step(TripSaga.pay()));

        assertThat(tester.run(new Fault.Skipped(ACTION, "pay")).neededOperator())
                .isFalse();
        assertThat(tester.run(new Fault.SkippedTooLate(ACTION, "pay")).neededOperator())
                .isTrue();
    }

    @Test
    void aCompensationThatCannotBeBuiltIsFound() {
        var tester =
                seatCancelledBy(ask -> new CancelSeat(ask.data().traveller().substring(9)));

        assertThat(tester.run().status()).isEqualTo(SagaStatus.COMPLETED);
        assertThatThrownBy(tester::runUnderEveryFailure)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("saga trip version 1 fails under [")
                .hasCauseInstanceOf(StringIndexOutOfBoundsException.class);
    }

    @Test
    void aCommandThatChangesIsFound() {
        var counter = new AtomicInteger();

        assertThatThrownBy(
                        seatCancelledBy(_ -> new CancelSeat("ada" + counter.incrementAndGet()))::runUnderEveryFailure)
                .hasMessageContaining("a command must be equal each time");
    }

    @Test
    void aCommandThatCannotBeSentIsFound() {
        assertThatThrownBy(seatCancelledBy(_ -> "cancel it")::runUnderEveryFailure)
                .hasMessageEndingWith("java.lang.String lacks @MessageType");
    }

    @Test
    void aReplyThatMissesItsSagaIsFound() {
        var tester = tester(trip.step(TripSaga.pay()).repliesByBusinessKey("trip_replies", Sorry.class, Sorry::reason));

        assertThatThrownBy(tester::runUnderEveryFailure)
                .hasMessageContaining("Sorry[reason=NO] does not find its saga");
    }

    @Test
    void aReplyThatTheTestForgotIsNamed() {
        assertThatThrownBy(tester(trip.step(TripSaga.ticket()))::run)
                .hasMessageEndingWith("the test lacks replies(PrintTicket.class, command -> new TicketPrinted(…))");
    }

    @Test
    void aFaultThatCannotHappenFailsTheTest() {
        assertThatThrownBy(() -> tester(trip.step(TripSaga.pay())).run(new Fault.Down(ACTION, "pey")))
                .hasMessageContaining("never sent the command of Down[leg=ACTION, step=pey]");
    }

    private SagaTester<Trip> seatCancelledBy(Function<Exchange.Ask<Trip>, Object> command) {
        return tester(trip.step(Step.compensatable(
                "seat", TripSaga.seat().action(), Exchange.ask("seats", command, SeatCancelled.class))));
    }

    private static SagaTester<Trip> tester(SagaDefinition.Builder<Trip> definition) {
        return SagaTester.of(definition.build(), "trip-1", new Trip("ada"))
                .replies(BookSeat.class, _ -> new SeatBooked())
                .replies(CancelSeat.class, _ -> new SeatCancelled())
                .replies(Pay.class, _ -> new Paid())
                .replies(CallOff.class, _ -> new CalledOff())
                .replies(TripCommand.class, _ -> new Sorry("NO"));
    }
}
