package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.TripSaga.Approved;
import io.highwater.saga.engine.TripSaga.BookRoom;
import io.highwater.saga.engine.TripSaga.BookSeat;
import io.highwater.saga.engine.TripSaga.CancelSeat;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.Pay;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.SeatCancelled;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import io.highwater.saga.engine.TripSaga.Trip;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailingFunctionsTest {
    private static final Step<Trip> PAUSE = Step.waitFor("pause", Duration.ofDays(1));

    private boolean broken = true;

    @Test
    void aStepThatCannotBeginCompensatesOnlyTheStepsBeforeIt() {
        for (var step : List.of(
                TripSaga.room().onlyIf(_ -> unlessBroken(true)),
                Step.<Trip>pivot("pay", Exchange.ask("payments", _ -> unlessBroken(new Pay("")), Paid.class)),
                Step.<Trip>waitUntil("departure", _ -> unlessBroken(Instant.EPOCH)),
                Step.<Trip>local("invoice", it -> it.data()).onlyIf(_ -> unlessBroken(true)))) {
            var saga =
                    of(TripSaga.seat(), PAUSE, step).replied(new SeatBooked()).silentFor(1);
            assertThat(saga.timeline.getLast().detail()).contains("attempt 1", "no country");

            while (saga.state.status() == SagaStatus.RUNNING) {
                assertThat(saga.machine.dueCode(
                                saga.saga, saga.state, saga.state.wakeUp().orElseThrow()))
                        .isEmpty();
                saga.silentFor(1);
            }

            assertThat(saga.state.failure().reason()).isEqualTo(Failure.FAILED);
            assertThat(saga.takeSent()).containsExactly(new BookSeat("ada"), new CancelSeat("ada"));
        }
    }

    @Test
    void afterThePivotAnOperatorsRetryAsksTheConditionAgain() {
        var saga = of(TripSaga.pay(), TripSaga.ticket().onlyIf(_ -> unlessBroken(false)))
                .replied(new Paid());
        saga.silentFor(5).signalled(new TicketPrinted());
        assertThat(saga.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);

        broken = false;

        assertThat(saga.operated(Action.RETRY).state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(saga.takeSent()).containsExactly(new Pay("ada"));
    }

    @Test
    void aMessageIsKeptForAWaitThatBeginsAtItsSecondAttempt() {
        var saga = of(PAUSE, TripSaga.approval().onlyIf(_ -> unlessBroken(true)), TripSaga.pay());
        assertThat(saga.silentFor(1).signalled(new Approved("boss")).takeSent()).isEmpty();

        broken = false;

        assertThat(saga.silentFor(1).takeSent()).containsExactly(new Pay("ada+boss"));
    }

    @Test
    void theReplyBesideAStepThatIsOmittedLateCountsOnce() {
        var saga = new SagaDriver(TripSaga.version(1, TripSaga.TIMING)
                .step(PAUSE)
                .parallel(TripSaga.seat().onlyIf(_ -> unlessBroken(false)), TripSaga.remembered(TripSaga.room()))
                .step(TripSaga.pay())
                .build());
        saga.silentFor(1).replied(new RoomBooked());

        broken = false;

        assertThat(saga.silentFor(1).takeSent()).containsExactly(new BookRoom("ada"), new Pay("ada+room"));
    }

    @Test
    void aCompensationThatCannotBeBuiltKeepsTheCancellationAndCallsAnOperator() {
        var undo = Exchange.<Trip>ask("seats", _ -> unlessBroken(new CancelSeat("ada")), SeatCancelled.class);
        var saga = of(Step.compensatable("seat", TripSaga.seat().action(), undo));
        saga.on(new SagaEvent.CancelRequested("ill")).silentFor(5);
        assertThat(saga.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);

        broken = false;

        assertThat(saga.operated(Action.RETRY).takeSent()).containsExactly(new BookSeat("ada"), new CancelSeat("ada"));
    }

    @Test
    void aRefusalCountsWithoutItsReason() {
        var saga =
                of(Step.pivot("pay", TripSaga.pay().action().orRefusal(Sorry.class, _ -> unlessBroken(Failure.NONE))));

        assertThat(saga.replied(new Sorry("")).history()).contains(TimelineEntry.What.CODE_FAILED);
        assertThat(saga.state.failure().reason()).isEqualTo(Failure.REFUSED);
    }

    @Test
    void aStartThrowsToItsCaller() {
        assertThatThrownBy(() -> of(PAUSE.onlyIf(_ -> unlessBroken(true)))).hasMessage("no country");
    }

    @Test
    void aRetryDoesNotRepeatAPauseThatIsOver() {
        var saga = of(PAUSE).later(Duration.ofDays(1));
        saga.state = saga.machine
                .callOperator(saga.saga, saga.state, "its end fails", saga.now)
                .state();

        assertThat(saga.operated(Action.RETRY).state.wakeUp()).contains(saga.now);
    }

    @Test
    void anEarlyMessageThatThrowsIsKeptForAnOperatorsRetry() {
        var saga = approvedEarly();
        assertThat(saga.operated(Action.RETRY).state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);

        broken = false;

        assertThat(saga.operated(Action.RETRY).takeSent()).containsExactly(new Pay("ada+boss"));
    }

    @Test
    void anEarlyMessageThatThrowsCanBeReplacedOrDiscardedAndHindersNoCancellation() {
        assertThat(approvedEarly().operated(Action.RESOLVE).state.status()).isEqualTo(SagaStatus.WAITING);
        assertThat(approvedEarly().operated(Action.COMPENSATE).state.status()).isEqualTo(SagaStatus.COMPENSATING);
        var saga = approvedEarly();

        broken = false;

        assertThat(saga.signalled(new Approved("deputy")).takeSent()).containsExactly(new Pay("ada+deputy"));
    }

    private SagaDriver approvedEarly() {
        var approval = Step.<Trip>waitFor("approval", Approved.class, Duration.ofDays(3))
                .onMessage(Approved.class, (trip, approved) -> unlessBroken(trip.plus(approved.by())));
        var saga = of(PAUSE, approval, TripSaga.pay())
                .signalled(new Approved("boss"))
                .silentFor(1);
        assertThat(saga.state.status()).isEqualTo(SagaStatus.NEEDS_OPERATOR);
        return saga;
    }

    private <T> T unlessBroken(T result) {
        if (broken) {
            throw new NoSuchFieldError("no country");
        }
        return result;
    }

    @SafeVarargs
    private static SagaDriver of(Step<Trip>... steps) {
        var definition = TripSaga.version(1, TripSaga.TIMING);
        for (var step : steps) {
            definition.step(step);
        }
        return new SagaDriver(definition.build());
    }
}
