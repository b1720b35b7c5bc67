package io.highwater.saga.engine;

import static io.highwater.saga.engine.TourSaga.stay;
import static io.highwater.saga.engine.TourSaga.stays;
import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.Operation.Action;
import io.highwater.saga.engine.SagaEvent.Replied;
import io.highwater.saga.engine.SagaState.Awaiting;
import io.highwater.saga.engine.SagaState.StepState;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.TourSaga.BookStay;
import io.highwater.saga.engine.TourSaga.CancelStay;
import io.highwater.saga.engine.TourSaga.Done;
import io.highwater.saga.engine.TourSaga.Order;
import io.highwater.saga.engine.TourSaga.Stay;
import io.highwater.saga.engine.TourSaga.StayBooked;
import io.highwater.saga.engine.TourSaga.Tour;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.testing.Fault;
import io.highwater.saga.testing.Outcome;
import io.highwater.saga.testing.SagaTester;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForEachTest {
    private static final Tour TOUR = Tour.through("Rome", "Pisa", "Rome", "Bari");
    private static final Step<Tour> TWO_AT_ONCE = stays().maxConcurrency(2).step(stay());

    private final List<Command> sent = new ArrayList<>();
    private final List<TimelineEntry> timeline = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private SagaMachine<Tour> machine;
    private Saga<Tour> saga;
    private SagaState state;

    @Test
    void eachReplyMakesRoomForTheNextElementAndChangesItsOwn() {
        start(TOUR, TWO_AT_ONCE);
        assertThat(takeSent()).containsExactly(new BookStay(0, "Rome"), new BookStay(1, "Pisa"));

        book(1);
        assertThat(takeSent()).containsExactly(new BookStay(2, "Rome"));
        assertThat(state.steps())
                .containsExactly(
                        new StepState("stay", StepStatus.IN_FLIGHT),
                        new StepState("stay[0..0]", StepStatus.IN_FLIGHT),
                        new StepState("stay[1..1]", StepStatus.SUCCEEDED),
                        new StepState("stay[2..2]", StepStatus.IN_FLIGHT),
                        new StepState("stay[3..3]", StepStatus.PENDING),
                        new StepState("pay", StepStatus.PENDING));

        book(2, 3, 0);
        assertThat(takeSent()).containsExactly(new BookStay(3, "Bari"), new Order("pay"));
        assertThat(saga.data().rooms()).containsExactly("r0", "r1", "r2", "r3");
    }

    @Test
    void equalElementsHaveTheirOwnCommandIdsAndLines() {
        start(Tour.through("Rome", "Rome"), TWO_AT_ONCE);

        assertThat(sent).extracting(Command::id).doesNotHaveDuplicates();
        assertThat(sent).extracting(Command::id).containsExactlyInAnyOrderElementsOf(state.awaitedCommands(saga.id()));
        assertThat(sent).allMatch(command -> state.hasCommand(saga.id(), command.id()));
        assertThat(timeline).extracting(TimelineEntry::step).containsExactly("", "stay[0]", "stay[1]");
    }

    /// The participant library relies on this layout of the command id.
    @Test
    void theIdOfAnElementsCommandEndsWithItsIndex() {
        start(TOUR, stays().step(stay()));

        assertThat(sent.getLast().id().toString()).matches("\\w{8}-\\w{4}-8\\w{3}-9abc-def012340003");
    }

    @Test
    void aRefusalCompensatesThoseThatHaveBegunBackwards() {
        start(TOUR, TWO_AT_ONCE);
        book(0);
        takeSent();

        reply(Leg.ACTION, "stay[1]", new Sorry("FULL"));
        assertThat(takeSent()).containsExactly(new CancelStay(2, ""), new CancelStay(0, "r0"));

        book(2);
        reply(Leg.COMPENSATION, "stay[0]", new Done());
        reply(Leg.COMPENSATION, "stay[2]", new Done());
        assertThat(state.status()).isEqualTo(SagaStatus.REJECTED);
        assertThat(saga.data().rooms()).containsExactly("r0", "", "", "");
        assertThat(state.steps()).contains(new StepState("stay", StepStatus.COMPENSATED));
    }

    @Test
    void eachElementHasItsOwnTimeoutAndAttempts() {
        start(TOUR, TWO_AT_ONCE);
        now = now.plusSeconds(4);
        book(0);
        takeSent();

        wakeUp();

        assertThat(takeSent()).containsExactly(new BookStay(1, "Pisa"));
        assertThat(state.awaiting()).extracting(Awaiting::attempt).containsExactly(2, 1);
    }

    @Test
    void aRetryPolicyUnderTheStepsNameIsThatOfItsElements() {
        var once = new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 1);
        var timing = new Timing(Duration.ofHours(1), TIMING.undecided(), once, Map.of("stay", once));
        start(TOUR, TourSaga.builder(timing).step(TWO_AT_ONCE).build());

        wakeUp();

        assertThat(state.failure()).isEqualTo(new Failure(Failure.TIMED_OUT, "no answer to stay[0]"));
    }

    @Test
    void noFurtherElementBeginsAfterTheSagasDeadline() {
        start(TOUR, TWO_AT_ONCE);
        takeSent();
        now = state.expiresAt();

        book(0);

        assertThat(takeSent()).containsExactly(new CancelStay(1, ""), new CancelStay(0, "r0"));
    }

    @Test
    void aReplyWithoutACauseOrToAnotherElementDoesNotCount() {
        start(TOUR, stays().maxConcurrency(1).step(stay()));
        book(0);

        book(0, 2);

        assertThat(state.awaiting()).extracting(Awaiting::step).containsExactly("stay[1]");
        assertThatThrownBy(() -> machine.on(saga, state, new Replied(new StayBooked("x"), Replied.UNSTATED), now))
                .isInstanceOf(AmbiguousReplyException.class)
                .hasMessageContaining("fits every element of stay");
    }

    @Test
    void anEmptyListOmitsTheStep() {
        start(Tour.through(), TWO_AT_ONCE);

        assertThat(takeSent()).containsExactly(new Order("pay"));
        assertThat(state.steps()).startsWith(new StepState("stay", StepStatus.OMITTED));
    }

    @Test
    void aListAboveTheLimitIsRefusedAtTheStartUnlessItsStepIsOmitted() {
        var tour = ofSize(ForEach.MAX_ELEMENTS + 1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(tour, TourSaga.bus(), TWO_AT_ONCE))
                .withMessage(
                        "saga tour version 1 cannot start: stay has 10001 elements, but at most 10000 are allowed");
        start(tour, TWO_AT_ONCE.onlyIf(_ -> false));
        assertThat(takeSent()).containsExactly(new Order("pay"));
    }

    @Test
    void aListThatGrowsAboveTheLimitFailsTheSagaBeforeItsStageSendsAnything() {
        var grow = Step.<Tour>local("grow", _ -> ofSize(ForEach.MAX_ELEMENTS + 1));
        start(
                TOUR,
                TourSaga.builder(TIMING)
                        .step(grow)
                        .parallel(TourSaga.bus(), TWO_AT_ONCE)
                        .build());

        apply(machine.ran(
                saga, state, machine.dueCode(saga, state, now).orElseThrow().get(), now));

        assertThat(sent).isEmpty();
        assertThat(state.status()).isEqualTo(SagaStatus.REJECTED);
        assertThat(state.failure().detail()).contains("stay has 10001 elements");
    }

    @Test
    void aListOrAnElementThatThrowsIsTriedAgain() {
        var listFails = new AtomicBoolean(true);
        var commandFails = new AtomicBoolean(true);
        Exchange<String> post = Exchange.ask(
                "post", ask -> ask.index() == 1 && commandFails.get() ? null : new Order(ask.data()), Done.class);
        var cards = ForEach.of((Tour _) -> Arrays.asList("a", listFails.get() ? null : "b"), String.class);
        start(TOUR, TourSaga.bus(), cards.step(Step.compensatable("card", post, post)));

        reply(Leg.ACTION, "bus", new Done());
        assertThat(timeline.getLast().detail()).contains("an element of card is null");
        listFails.set(false);
        wakeUp();
        reply(Leg.ACTION, "card[0]", new Done());
        assertThat(takeSent()).containsExactly(new Order("bus"), new Order("a"));
        commandFails.set(false);
        wakeUp();

        assertThat(takeSent()).containsExactly(new Order("b"));
    }

    @Test
    void aCollectorThatThrowsDoesNotKeepTheSagaFromCompensating() {
        start(TOUR, stays().collect((_, _) -> null).maxConcurrency(1).step(stay()));

        operate(Action.COMPENSATE, "stay");

        assertThat(takeSent()).endsWith(new CancelStay(0, ""));
        assertThat(timeline).extracting(TimelineEntry::what).contains(What.CODE_FAILED);
    }

    @Test
    void operatorsActOnOneElementOrOnAll() {
        start(TOUR, TWO_AT_ONCE);
        takeSent();

        operate(Action.RETRY, "stay[1]");
        assertThat(takeSent()).containsExactly(new BookStay(1, "Pisa"));
        operate(Action.RETRY, "stay");
        assertThat(takeSent()).hasSize(2);
        assertThat(machine.operate(saga, state, new Operation(Action.SKIP_STEP, "stay", "olga", "why"), now))
                .isEqualTo(new Decision.Refused("the saga waits for stay[0] and stay[1]: name the step to skip"));
        operate(Action.SKIP_STEP, "stay[0]");
        assertThat(takeSent()).containsExactly(new BookStay(2, "Rome"));
        operate(Action.SUSPEND, "");
        book(1, 2);
        assertThat(takeSent()).isEmpty();
        operate(Action.RESUME, "");
        assertThat(takeSent()).containsExactly(new BookStay(3, "Bari"));
    }

    @Test
    void aRetriableElementThatWasDoneByHandDecidesTheSaga() {
        var vouchers = TourSaga.definition(TIMING, 2).step("voucher").orElseThrow();
        start(TOUR, TourSaga.builder(TIMING).step(TourSaga.bus()).step(vouchers).build());
        operate(Action.SUSPEND, "");
        reply(Leg.ACTION, "bus", new Done());

        operate(Action.SKIP_STEP, "voucher[0]");
        apply(machine.on(saga, state, new SagaEvent.CancelRequested("late"), now));

        assertThat(timeline.getLast().what()).isEqualTo(What.CANCEL_IGNORED);
    }

    @Test
    void whatCannotRunForEachElementIsRefusedByName() {
        Stream.of(
                        Step.pivot("stay", stay().action()),
                        Step.<Stay>local("stay", Exchange.Ask::data),
                        Step.<Stay>waitFor("stay", Duration.ZERO),
                        stay().onlyIf(_ -> true),
                        ForEach.of((Stay it) -> List.of(it), Stay.class).step(stay()))
                .forEach(each -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> stays().step(each))
                        .withMessageStartingWith("stay cannot run for each element"));
        assertThatIllegalArgumentException().isThrownBy(() -> stays().maxConcurrency(101));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(
                        TOUR,
                        Step.compensatable(
                                "own", TWO_AT_ONCE.action(), TourSaga.bus().action())));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(TOUR, TWO_AT_ONCE, Step.waitFor("stay[7]", Duration.ZERO)))
                .withMessageContaining("taken by its elements");
    }

    @Test
    void anOrdinaryStepMayBeNamedLikeAnElement() {
        var bus = (Step.Compensatable<Tour>) TourSaga.bus();
        start(TOUR, Step.compensatable("pay[0]", bus.action(), bus.compensation()));

        assertThat(state.awaitedCommands(saga.id()))
                .containsExactly(CommandIds.of(saga.id(), Leg.ACTION, "pay[0]"))
                .containsExactly(sent.getFirst().id());
    }

    @Test
    void suchASagaIsNotRebuiltFromItsMessages() {
        start(TOUR, TWO_AT_ONCE);

        assertThat(machine.replay(saga, new SagaHistory(now, Set.of(), Map.of(), Failure.NONE), "olga", "why", now))
                .isInstanceOf(Decision.Refused.class);
    }

    @Test
    void theTesterFailsEachElement() {
        var outcomes = tester(Tour.through("Rome", "Rome")).runUnderEveryFailure();

        assertThat(outcomes)
                .flatExtracting(Outcome::faults)
                .contains(new Fault.Refused("stay[1]", Sorry.class), new Fault.Down(Leg.COMPENSATION, "stay[0]"));
        assertThat(outcomes)
                .filteredOn(it ->
                        it.timeline().stream().noneMatch(entry -> entry.what() == TimelineEntry.What.OPERATOR_SKIPPED))
                .allMatch(it ->
                        it.status() == SagaStatus.REJECTED || it.messages().contains(new Order("voucher r1")));
    }

    @Test
    void theTesterTakesAFaultForAnyElement() {
        var outcome = tester(ofSize(30)).run(new Fault.Refused("stay[20]", Sorry.class));

        assertThat(outcome.messages()).filteredOn(BookStay.class::isInstance).hasSize(22);
        assertThat(outcome.messages()).filteredOn(CancelStay.class::isInstance).hasSize(21);
    }

    @Test
    void theDiagramShowsTheListAndThatARefusalCompensatesTheStep() {
        assertThat(TourSaga.builder(TIMING).step(TWO_AT_ONCE).build().toMermaid())
                .contains("step1[\"stay (for each Stay, 2 at once)\"]", "step1 -. \"Sorry\" .-> compensation1");
    }

    private static SagaTester<Tour> tester(Tour tour) {
        return SagaTester.of(TourSaga.definition(TIMING, 2), "a", tour)
                .replies(BookStay.class, book -> new StayBooked("r" + book.index()))
                .replies(Object.class, _ -> new Done())
                .replies(Object.class, _ -> new Sorry("FULL"));
    }

    private static Tour ofSize(int size) {
        return new Tour(Collections.nCopies(size, new Stay("Rome", "")));
    }

    @SafeVarargs
    private void start(Tour tour, Step<Tour>... steps) {
        var builder = TourSaga.builder(TIMING);
        for (var step : steps) {
            builder.step(step);
        }
        start(tour, builder.step(TourSaga.pay()).build());
    }

    private void start(Tour tour, SagaDefinition<Tour> definition) {
        machine = new SagaMachine<>(definition);
        saga = new Saga<>(UUID.fromString("01234567-89ab-7def-9abc-def012345678"), "a", tour);
        apply(machine.start(saga, now));
    }

    private void book(int... indexes) {
        for (int index : indexes) {
            reply(Leg.ACTION, "stay[" + index + "]", new StayBooked("r" + index));
        }
    }

    private void reply(Leg leg, String step, Object reply) {
        apply(machine.on(saga, state, new Replied(reply, machine.definition().commandId(saga.id(), leg, step)), now));
    }

    private void wakeUp() {
        now = state.wakeUp().orElseThrow();
        apply(machine.on(saga, state, new SagaEvent.DeadlinePassed(), now));
    }

    private void operate(Action action, String step) {
        apply((Moved) machine.operate(saga, state, new Operation(action, step, "olga", "because"), now));
    }

    private void apply(Moved moved) {
        saga = moved.sagaAfter(saga);
        state = moved.state();
        sent.addAll(moved.commands());
        timeline.addAll(moved.timeline());
    }

    private List<Object> takeSent() {
        var messages = sent.stream().map(Command::message).toList();
        sent.clear();
        return messages;
    }
}
