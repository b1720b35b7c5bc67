package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.highwater.saga.engine.TripSaga.CalledOff;
import io.highwater.saga.engine.TripSaga.Paid;
import io.highwater.saga.engine.TripSaga.RoomBooked;
import io.highwater.saga.engine.TripSaga.RoomCancelled;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.SeatCancelled;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.TicketPrinted;
import io.highwater.saga.engine.TripSaga.Trip;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SagaDefinitionTest {
    private static final Exchange<Trip> PLAIN = Exchange.ask("t", _ -> "do it", SeatBooked.class);
    private static final Exchange<Trip> REFUSABLE = PLAIN.orRefusal(Sorry.class, _ -> new Failure("NO", ""));

    @Test
    void everyReplyIsReadOnItsTopic() {
        assertThat(TripSaga.definition(TripSaga.TIMING).messageTypes())
                .isEqualTo(Map.of(
                        "trip_replies",
                        Set.of(
                                SeatBooked.class,
                                Sorry.class,
                                SeatCancelled.class,
                                RoomBooked.class,
                                RoomCancelled.class,
                                Paid.class,
                                TicketPrinted.class,
                                CalledOff.class)));
    }

    @Test
    void aReplyWithoutATopicIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SagaDefinition.of("trip", 3, Trip.class)
                        .step(TripSaga.pay())
                        .build())
                .withMessage("saga trip version 3 does not say where the reply Paid arrives: add repliesOn(topic)");
    }

    @Test
    void aMessageMeansWhatItsMostSpecificRouteSays() {
        var id = TripSaga.saga().id();
        var definition = TripSaga.version(1, TripSaga.TIMING)
                .step(TripSaga.pay())
                .repliesByBusinessKey("trip_replies", Sorry.class, Sorry::reason)
                .startedBy("wishes", String.class, wish -> "trip-" + wish, Trip::new)
                .cancelledBy("wishes", Integer.class, number -> "trip-" + number, _ -> "ill")
                .build();

        assertThat(definition.inputs("trip_replies", id.toString(), new Paid())).containsExactly(new Input.ReplyTo(id));
        assertThat(definition.inputs("trip_replies", "", new Sorry("7"))).containsExactly(new Input.ReplyAbout("7"));
        assertThat(definition.inputs("wishes", "", "ada"))
                .containsExactly(new Input.Start("trip-ada", new Trip("ada")));
        assertThat(definition.inputs("wishes", "", 7)).containsExactly(new Input.Cancel("trip-7", "ill", ""));
        assertThat(definition.inputs("wishes", id.toString(), new Paid())).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> definition.inputs("trip_replies", "ada", new Paid()))
                .withMessage("the key of the reply Paid must be the id of its saga but is \"ada\"");
    }

    @Test
    void stepsSideBySideAreOfOneKindAndNoPivots() {
        var builder = TripSaga.version(1, TripSaga.TIMING);

        assertThatIllegalArgumentException().isThrownBy(() -> builder.parallel(TripSaga.seat(), TripSaga.ticket()));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.parallel(TripSaga.pay(), Step.pivot("b", PLAIN)));
    }

    @Test
    void namesFitTheirColumns() {
        assertThatIllegalArgumentException().isThrownBy(() -> SagaDefinition.of("t".repeat(33), 1, Trip.class));
        assertThatIllegalArgumentException().isThrownBy(() -> saga(PLAIN, List.of(Step.pivot("s".repeat(65), PLAIN))));
    }

    @Test
    void theDiagramBoxesStepsThatRunSideBySideAndKeepsNamesAsText() {
        var definition = SagaDefinition.of("trip", 1, Trip.class)
                .parallel(TripSaga.seat(), TripSaga.room())
                .step(Step.pivot("pay \"<now>\"", REFUSABLE))
                .repliesOn("trip_replies")
                .build();

        assertThat(definition.toMermaid()).isEqualTo("""
            flowchart TD
                subgraph step1 ["side by side"]
                    step1_1["seat"]
                    step1_2["room"]
                end
                step1 -- "SeatBooked and RoomBooked" --> step2
                step2{{"pay #34;#60;now#62;#34; (pivot)"}}
                step2 -- "SeatBooked" --> completed
                completed([COMPLETED])
                step2 -. "Sorry" .-> compensation1
                step1 -. "Sorry" .-> compensation1
                step1 -. "timed out, cancelled" .-> compensation1
                subgraph compensation1 ["side by side"]
                    compensation1_1["compensate seat"]
                    compensation1_2["compensate room"]
                end
                compensation1 -- "SeatCancelled and RoomCancelled" --> rejected
                rejected([REJECTED])
            """);
    }

    @Test
    void aSagaNeedsSteps() {
        assertThatIllegalArgumentException().isThrownBy(() -> saga(PLAIN, List.of()));
    }

    @Test
    void nothingThatMayBeRefusedComesAfterThePivot() {
        assertThatIllegalArgumentException().isThrownBy(() -> Step.retriable("a", REFUSABLE));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> saga(PLAIN, List.of(Step.pivot("a", PLAIN), Step.compensatable("b", PLAIN, PLAIN))));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> saga(PLAIN, List.of(Step.pivot("a", PLAIN), Step.pivot("b", PLAIN))));
    }

    @Test
    void aCompensationCannotBeRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> Step.compensatable("a", PLAIN, REFUSABLE));
        assertThatIllegalArgumentException().isThrownBy(() -> saga(REFUSABLE, List.of(Step.pivot("a", PLAIN))));
    }

    @Test
    void stepNamesAreDistinct() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> saga(PLAIN, List.of(Step.retriable("a", PLAIN), Step.retriable("a", PLAIN))));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> saga(PLAIN, List.of(Step.retriable(SagaDefinition.REJECTION, PLAIN))));
    }

    @Test
    void patienceNeedsPositiveGrowingWaits() {
        assertThatIllegalArgumentException().isThrownBy(() -> new RetryPolicy(Duration.ZERO, Duration.ofSeconds(1), 1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RetryPolicy(Duration.ofSeconds(2), Duration.ofSeconds(1), 1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 0));
    }

    @Test
    void patienceAddsUpItsWaits() {
        var retryPolicy = new RetryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(60), 5);

        assertThat(retryPolicy.total()).isEqualTo(Duration.ofSeconds(10 + 20 + 40 + 60 + 60));
        assertThat(retryPolicy.wait(1_000)).isEqualTo(Duration.ofSeconds(60));
    }

    private static SagaDefinition<Trip> saga(Exchange<Trip> rejection, List<Step<Trip>> steps) {
        var builder = TripSaga.version(1, TripSaga.TIMING).rejection(rejection);
        steps.forEach(builder::step);
        return builder.build();
    }
}
