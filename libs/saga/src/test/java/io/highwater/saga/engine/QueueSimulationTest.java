package io.highwater.saga.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.engine.Decision.Moved;
import io.highwater.saga.engine.ParticipantProgress.Answer;
import io.highwater.saga.engine.TimelineEntry.What;
import io.highwater.saga.engine.TripSaga.BookSeat;
import io.highwater.saga.engine.TripSaga.CancelSeat;
import io.highwater.saga.engine.TripSaga.SeatBooked;
import io.highwater.saga.engine.TripSaga.SeatCancelled;
import io.highwater.saga.engine.TripSaga.Trip;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeanUtils;

/// Runs many sagas with the default timing against participants that work off queues. The slow one has several
/// partitions, short pauses, and commands of cancelled sagas. `-Dsim.seed=` replays one run.
class QueueSimulationTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration ALL_ATTEMPTS = Timing.DEFAULT.undecided().total();
    private static final SagaDefinition<Trip> SEAT_THEN_ROOM = TripSaga.version(1, Timing.DEFAULT)
            .step(TripSaga.seat())
            .step(TripSaga.room())
            .step(TripSaga.pay())
            .build();

    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparing(Event::at).thenComparingLong(Event::number));
    private final Map<String, List<Answer>> answers = new HashMap<>();
    private final Map<String, List<Partition>> topics = new HashMap<>();
    private final List<Run> runs = new ArrayList<>();
    private Instant now = START;
    private long scheduled;

    private record Event(Instant at, long number, Runnable action) {}

    static LongStream seeds() {
        var only = Long.getLong("sim.seed");
        return only == null ? LongStream.rangeClosed(1, 12) : LongStream.of(only);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noSagaOfASlowParticipantTimesOutAndEachOfADeadOneDoesOnTime(long seed) {
        var random = new Random(seed);
        serve("seats", random.nextInt(1, 4), _ -> Duration.ofMillis(random.nextInt(4_000, 9_000)));
        serve("rooms", 1, _ -> Duration.ofMillis(random.nextInt(100, 6_000)));
        var ofDead = TripSaga.version(2, Timing.DEFAULT).step(askOn("dead")).build();
        serve("dead", 0, _ -> Duration.ZERO);
        for (int index = 0; index < 200; index++) {
            var run = startAt(random.nextInt(20_000), index % 10 == 0 ? ofDead : SEAT_THEN_ROOM);
            if (index % 10 == 1) {
                at(START.plusSeconds(random.nextInt(20, 60)), () -> run.on(new SagaEvent.CancelRequested("no")));
            }
        }

        play();

        assertThat(runs)
                .filteredOn(run -> run.uses(SEAT_THEN_ROOM))
                .hasSize(180)
                .allSatisfy(run -> {
                    assertThat(run.state.hasEnded()).isTrue();
                    assertThat(run.history())
                            .doesNotContain(What.ANSWER_OVERDUE, What.COMMAND_SENT_AGAIN, What.EXPIRED);
                });
        assertThat(runs).anyMatch(run -> run.timeOf(What.COMPLETED).isAfter(START.plusSeconds(400)));
        assertThat(runs).filteredOn(run -> run.uses(ofDead)).hasSize(20).allSatisfy(run -> {
            assertThat(run.state.failure().reason()).isEqualTo(Failure.TIMED_OUT);
            assertThat(run.timeOf(What.TURNED_BACK))
                    .isEqualTo(run.state.startedAt().plus(ALL_ATTEMPTS));
        });
    }

    @Test
    void aParticipantThatFallsSilentHasAllAttemptsFromItsLastAnswer() {
        serve("seats", 1, number -> number <= 400 ? Duration.ofSeconds(1) : Duration.ofDays(1_000));
        IntStream.range(0, 500).forEach(ms -> startAt(ms, SEAT_THEN_ROOM));

        play();

        assertThat(runs.subList(0, 400)).allMatch(run -> run.state.status() == SagaStatus.COMPLETED);
        assertThat(runs.subList(400, 500))
                .allSatisfy(run -> assertThat(run.timeOf(What.TURNED_BACK))
                        .isEqualTo(START.plusSeconds(400).plus(ALL_ATTEMPTS)));
    }

    @Test
    void pausesThatAreShorterThanAllAttemptsDoNotAddUp() {
        serve("seats", 1, number -> Duration.ofSeconds(number % 20 == 0 ? 120 : 1));
        IntStream.range(0, 100).forEach(ms -> startAt(ms, SEAT_THEN_ROOM));

        play();

        assertThat(runs).allMatch(run -> run.state.status() == SagaStatus.COMPLETED);
    }

    @Test
    void answersToLaterCommandsDoNotKeepALostOneWaiting() {
        serve("seats", 0, _ -> Duration.ZERO);
        var lost = startAt(0, SEAT_THEN_ROOM);
        at(START.plusMillis(1), () -> serve("seats", 1, _ -> Duration.ofSeconds(1)));
        IntStream.range(2, 300).forEach(ms -> startAt(ms, SEAT_THEN_ROOM));

        play();

        assertThat(lost.timeOf(What.TURNED_BACK)).isEqualTo(START.plus(ALL_ATTEMPTS));
    }

    @Test
    void aDeadlineThatIsSetHoldsAndItsSagasStillCountAsTheQueueOfOthers() {
        serve("seats", 1, _ -> Duration.ofSeconds(1));
        var strict = TripSaga.definition(Timing.DEFAULT.withDeadline(Timing.DEFAULT.deadline()));
        IntStream.range(0, 600).forEach(ms -> startAt(ms, strict));
        var patient = startAt(600, SEAT_THEN_ROOM);

        play();

        assertThat(runs.subList(301, 600))
                .allSatisfy(run -> assertThat(run.timeOf(What.EXPIRED))
                        .isEqualTo(run.state.startedAt().plus(Timing.DEFAULT.deadline())));
        assertThat(patient.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(patient.history()).containsOnlyOnce(What.COMMAND_QUEUED).doesNotContain(What.COMMAND_SENT_AGAIN);
    }

    @Test
    void shortQueuesAtManyStepsDoNotUseUpTheDefaultDeadline() {
        serve("seats", 1, _ -> Duration.ofSeconds(1));
        var builder = TripSaga.version(3, Timing.DEFAULT);
        IntStream.range(0, 60).forEach(step -> builder.step(askOn("seats", "seat-" + step)));
        var manySteps = builder.build();
        IntStream.range(0, 8).forEach(ms -> startAt(ms, manySteps));

        play();

        assertThat(runs).allMatch(run -> run.state.status() == SagaStatus.COMPLETED);
    }

    private static Step<Trip> askOn(String topic) {
        return askOn(topic, "seat");
    }

    private static Step<Trip> askOn(String topic, String name) {
        return Step.compensatable(
                name,
                Exchange.<Trip>ask(topic, _ -> new BookSeat("ada"), SeatBooked.class),
                Exchange.<Trip>ask(topic, _ -> new CancelSeat("ada"), SeatCancelled.class));
    }

    /// @param partitions 0 for a participant that loses each command
    /// @param work the time that the nth new command of a partition takes
    private void serve(String topic, int partitions, IntFunction<Duration> work) {
        topics.put(
                topic,
                Stream.generate(() -> new Partition(work)).limit(partitions).toList());
    }

    private Run startAt(int ms, SagaDefinition<Trip> definition) {
        var run = new Run(definition, runs.size());
        runs.add(run);
        at(START.plusMillis(ms), () -> run.apply(run.machine.start(run.saga, now)));
        return run;
    }

    private void at(Instant time, Runnable action) {
        events.add(new Event(time, scheduled++, action));
    }

    private void play() {
        while (!events.isEmpty() && events.element().at().isBefore(START.plus(Duration.ofDays(1)))) {
            var event = events.remove();
            now = event.at();
            event.action().run();
        }
    }

    private Optional<Answer> lastAnswerAhead(String topic, Instant time) {
        return answers.getOrDefault(topic, List.of()).reversed().stream()
                .takeWhile(it -> it.answeredAt().isAfter(time))
                .filter(it -> !it.sentAt().isAfter(time))
                .findFirst();
    }

    /// Answers commands in their order.
    private static final class Partition {
        private final IntFunction<Duration> work;
        private Instant freeAt = START;
        private int count;

        Partition(IntFunction<Duration> work) {
            this.work = work;
        }

        Instant answerTime(Instant arrival) {
            freeAt = Collections.max(List.of(freeAt, arrival)).plus(work.apply(++count));
            return freeAt;
        }
    }

    /// One saga, with what the library does around the engine.
    private final class Run {
        private final SagaMachine<Trip> machine;
        private final Saga<Trip> saga;
        private final int number;
        private final List<TimelineEntry> timeline = new ArrayList<>();
        private final Set<UUID> sent = new HashSet<>();
        private SagaState state;

        Run(SagaDefinition<Trip> definition, int number) {
            this.machine = new SagaMachine<>(definition).with(QueueSimulationTest.this::lastAnswerAhead);
            this.saga = new Saga<>(new UUID(7, number), "trip-" + number, new Trip("ada"));
            this.number = number;
        }

        void on(SagaEvent event) {
            var moved = machine.on(saga, state, event, now);
            moved.state()
                    .answeredSince(state)
                    .forEach(it -> answers.computeIfAbsent(it.topic(), _ -> new ArrayList<>())
                            .add(new Answer(it.at(), now)));
            apply(moved);
        }

        void apply(Moved moved) {
            var dueBefore = state == null ? Optional.<Instant>empty() : state.wakeUp();
            state = moved.state();
            timeline.addAll(moved.timeline());
            moved.commands().stream().filter(command -> sent.add(command.id())).forEach(this::deliver);
            if (!state.wakeUp().equals(dueBefore)) {
                state.wakeUp().ifPresent(time -> at(time, () -> on(new SagaEvent.DeadlinePassed())));
            }
        }

        /// A topic that the test does not serve answers at once.
        private void deliver(Command command) {
            var partitions = topics.getOrDefault(command.topic(), List.of(new Partition(_ -> Duration.ZERO)));
            if (!partitions.isEmpty()) {
                var success = machine.definition()
                        .exchange(command.leg(), command.step())
                        .success();
                at(
                        partitions.get(number % partitions.size()).answerTime(now),
                        () -> on(new SagaEvent.Replied(BeanUtils.instantiateClass(success), command.id())));
            }
        }

        boolean uses(SagaDefinition<Trip> definition) {
            return machine.definition().equals(definition);
        }

        List<What> history() {
            return timeline.stream().map(TimelineEntry::what).toList();
        }

        Instant timeOf(What what) {
            return timeline.stream()
                    .filter(entry -> entry.what() == what)
                    .map(TimelineEntry::at)
                    .findFirst()
                    .orElse(Instant.MIN);
        }
    }
}
