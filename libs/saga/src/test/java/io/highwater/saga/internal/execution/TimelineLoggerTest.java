package io.highwater.saga.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Saga;
import io.highwater.saga.engine.SagaEvent;
import io.highwater.saga.engine.SagaMachine;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.store.StoredSaga;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TimelineLoggerTest {
    private final SagaMachine<Trip> machine = new SagaMachine<>(TripSaga.definition(TripSaga.TIMING));
    private final Saga<Trip> saga = new Saga<>(new UUID(0, 1), "42", new Trip("alice"));
    private final List<Moved> moves = new ArrayList<>(List.of(machine.start(saga, Instant.EPOCH)));

    @Test
    void stepsTimeOutsRepeatsAndCompensationsAreOneLineEachAndNameTheirSaga() {
        at(10, new SagaEvent.DeadlinePassed());
        at(11, new SagaEvent.CancelRequested("too\nslow"));
        at(12, reply(new TripSaga.SeatCancelled()));
        at(13, reply(new TripSaga.CalledOff()));

        var stored = new StoredSaga(
                saga.id(),
                "trip",
                1,
                "",
                "42",
                "{}",
                moves.getLast().state(),
                "",
                Instant.EPOCH,
                Map.of(),
                false,
                null);
        assertThat(moves)
                .flatMap(Moved::timeline)
                .map(entry -> new TimelineLogger(true).message(stored, entry))
                .containsExactly(
                        "trip saga started (trip 42)",
                        "step 1/4 seat (trip 42)",
                        "seat timed out: attempt 1 of 3 (trip 42)",
                        "step 1/4 seat again (trip 42)",
                        "cancellation accepted: too?slow (trip 42)",
                        "turning back: CANCELLED: too?slow (trip 42)",
                        "compensating seat (trip 42)",
                        "seat compensated: SeatCancelled (trip 42)",
                        "sending the rejection (trip 42)",
                        "rejected after 13 s: CANCELLED (trip 42)");
    }

    private SagaEvent reply(Object message) {
        return new SagaEvent.Replied(
                message, moves.getLast().commands().getLast().id());
    }

    private void at(int second, SagaEvent event) {
        moves.add(machine.on(saga, moves.getLast().state(), event, Instant.ofEpochSecond(second)));
    }
}
