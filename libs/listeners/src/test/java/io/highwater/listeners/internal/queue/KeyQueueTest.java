package io.highwater.listeners.internal.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.RecordFailure.Kind;
import io.highwater.listeners.internal.retry.RetryPolicy;
import io.highwater.listeners.internal.transaction.HandlerTimeoutException;
import io.highwater.outbox.consume.EarlyMessageException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.OptimisticLockingFailureException;

/// Scenarios for the default policy, on a simulated clock. The test acts as the workers.
class KeyQueueTest {
    private static final TopicPartition FIRST = new TopicPartition("notes", 0);
    private static final TopicPartition SECOND = new TopicPartition("notes", 1);

    private final RecordFailure defect = failure(Kind.DEFECT, new IllegalStateException());
    private final RecordFailure unavailable = failure(Kind.LIKELY_OUTAGE, new ConnectException());

    /// The values of the records, such as `a1`, whose first letter is the key.
    private final List<String> handled = new ArrayList<>();

    private final List<String> deadLetters = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private KeyQueue queue = queue(1, 1);
    private Function<String, Duration> callTime = _ -> Duration.ofMillis(1);
    private long nowNs;
    private long offsets;

    @Test
    void oneWorkerKeepsThePartitionsOrder() {
        add(FIRST, "a1", "a2", "b1", "a3", "c1");

        run(Duration.ofSeconds(1), _ -> null);

        assertThat(handled).containsExactly("a1", "a2", "b1", "a3", "c1");
    }

    @Test
    void aDefectDelaysOnlyItsKeyForAboutAMinute() {
        add(FIRST, "a1", "a2", "b1");

        run(Duration.ofSeconds(55), failing(defect, "a1"));
        assertThat(handled).containsExactly("b1");
        assertThat(queue.finishedOffset(FIRST, 3).offset()).isZero();

        run(Duration.ofSeconds(5), failing(defect, "a1"));
        assertThat(deadLetters).containsExactly("a1");
        assertThat(queue.finishedOffset(FIRST, 3).offset()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"OWN_OUTAGE", "OUTAGE", "LIKELY_OUTAGE"})
    void anOutageOfADayKeepsTheOrderAndMakesNoDeadLetter(Kind kind) {
        add(FIRST, "a1", "b1", "a2", "c1");

        run(Duration.ofDays(1), failing(failure(kind, new ConnectException()), ""));
        assertThat(queue.isHeldUp()).isTrue();
        run(Duration.ofSeconds(10), _ -> null);

        assertThat(handled).containsExactly("a1", "b1", "a2", "c1");
        assertThat(queue.outage()).isEmpty();
    }

    @Test
    void aMessageThatAloneMeetsAnOutageLetsOthersPassAndBecomesADeadLetter() {
        add(FIRST, "a1", "b1", "a2", "c1");

        run(Duration.ofSeconds(15), failing(unavailable, "a1"));
        assertThat(handled).containsExactly("b1", "c1");
        run(Duration.ofSeconds(65), failing(unavailable, "a1"));

        assertThat(deadLetters).containsExactly("a1");
        assertThat(handled).containsExactly("b1", "c1", "a2");
    }

    @Test
    void aServerThatOnlySomeMessagesNeedIsWaitedForAnHour() {
        add(FIRST, "a1", "a2", "x1", "b1", "x2", "b2");
        Function<String, RecordFailure> someFail = value -> value.startsWith("x") ? null : unavailable;

        run(Duration.ofSeconds(15), someFail);
        assertThat(handled).as("only the first failing key holds up the others").containsExactly("x1", "x2");
        run(Duration.ofMinutes(59), someFail);
        assertThat(deadLetters).isEmpty();
        run(Duration.ofMinutes(2), someFail);

        assertThat(deadLetters).contains("a1");
    }

    @Test
    void theLastMessageOfALongOutageStillHasAMinute() {
        add(FIRST, "a1", "b1", "x1");
        run(Duration.ofMinutes(30), value -> value.startsWith("x") ? null : unavailable);

        run(Duration.ofSeconds(30), failing(unavailable, "a1"));
        run(Duration.ofSeconds(10), _ -> null);

        assertThat(handled).containsExactly("x1", "b1", "a1");
    }

    @Test
    void aBacklogBeyondTwiceTheBufferStopsAllPartitions() {
        queue.assign(Set.of(FIRST, SECOND), Set.of());

        add(FIRST, Collections.nCopies(2_000, "a").toArray(String[]::new));
        assertThat(queue.full()).hasSize(2);
        run(Duration.ofMillis(100), failing(defect, ""));

        assertThat(queue.full()).as("once they only wait for a retry").containsExactly(FIRST);
    }

    @Test
    void aListedOutageLetsOthersPassButNeverEnds() {
        add(FIRST, "a1", "b1");

        run(Duration.ofDays(1), failing(failure(Kind.OUTAGE, new IOException()), "a1"));

        assertThat(handled).containsExactly("b1");
        assertThat(deadLetters).isEmpty();
    }

    @Test
    void aSkippedRecordDoesNotShowThatAServerIsUp() {
        add(FIRST, "a1", "duplicate", "b1");

        run(Duration.ofHours(2), value -> value.equals("duplicate") ? null : unavailable);

        assertThat(handled).containsExactly("duplicate");
        assertThat(deadLetters).isEmpty();
    }

    @Test
    void anEarlyMessageReservesNoWorkerButAConflictDoes() {
        queue = queue(2, 1);
        add(FIRST, "a1", "b1", "c1", "d1");
        var early = failure(Kind.DEFECT, new EarlyMessageException("no order yet"));
        var conflict = failure(Kind.DEFECT, new OptimisticLockingFailureException("stale"));

        for (var failure : List.of(early, conflict, conflict)) {
            queue.failed(queue.next(0).orElseThrow(), failure, 0);
        }

        assertThat(queue.next(0)).isEmpty();
        run(Duration.ofMinutes(5), failing(conflict, "b1"));
        assertThat(deadLetters).containsExactly("b1");
    }

    @Test
    void theThirdTimeoutMakesADeadLetter() {
        add(FIRST, "a1");

        run(Duration.ofMinutes(1), failing(failure(Kind.DEFECT, new HandlerTimeoutException("slow")), "a1"));

        assertThat(calls).hasSize(3);
        assertThat(deadLetters).containsExactly("a1");
    }

    @Test
    void aBacklogOfQuickRecordsWaitsForFewSlowOnes() {
        add(FIRST, "abcdefghij".split(""));
        callTime = value -> Duration.ofMillis(value.startsWith("q") ? 1 : 1_200);
        Function<String, RecordFailure> slowOnesFail = value -> value.startsWith("q") ? null : defect;
        run(Duration.ofSeconds(5), slowOnesFail);

        add(SECOND, Collections.nCopies(500, "q").toArray(String[]::new));
        run(Duration.ofSeconds(3), slowOnesFail);

        assertThat(handled).hasSize(500);
    }

    @Test
    void aFailedBatchIsNoAttemptAndAStopFinishesOnlyItsRest() {
        queue = queue(1, 3);
        add(FIRST, "a1", "b1", "a2", "c1");

        var batch = queue.next(0).orElseThrow();
        assertThat(batch.records()).hasSize(3);
        assertThat(queue.failed(batch, defect, 0)).isEqualTo(KeyQueue.Verdict.UNCOUNTED);
        add(SECOND, "d1");
        queue.stop();
        for (var turn = queue.next(0); turn.isPresent(); turn = queue.next(0)) {
            call(turn.get(), _ -> null);
        }

        assertThat(calls).containsExactly("a1", "b1", "a2");
    }

    @Test
    void whatABatchLeavesIsUnfinishedAndRunsAloneAlsoAfterAStop() {
        queue = queue(1, 4);
        add(FIRST, "a1", "b1", "c1", "b2");

        var batch = queue.next(0).orElseThrow();
        batch.work()
                .left()
                .addAll(List.of(batch.records().get(1), batch.records().get(3)));
        queue.finished(batch, true, 0);
        queue.stop();

        assertThat(queue.finishedOffset(FIRST, 4).offset()).isEqualTo(1);
        for (var offset : List.of(1L, 3L)) {
            var turn = queue.next(0).orElseThrow();
            assertThat(turn.records()).extracting(ConsumerRecord::offset).containsExactly(offset);
            assertThat(turn.attempt()).isEqualTo(1);
            queue.finished(turn, true, 0);
        }
        assertThat(queue.finishedOffset(FIRST, 4).offset()).isEqualTo(4);
    }

    @Test
    void aRetryWaitsForTheEndOfAPause() {
        add(FIRST, "a1");
        run(Duration.ofMillis(100), failing(defect, "a1"));

        queue.pause(List.of(FIRST));
        run(Duration.ofSeconds(1), _ -> null);
        assertThat(handled).isEmpty();
        assertThat(queue.hasWork()).isFalse();
        queue.assign(Set.of(FIRST), Set.of());
        run(Duration.ofSeconds(1), _ -> null);

        assertThat(handled).containsExactly("a1");
    }

    @Test
    void aRedrivenRecordHoldsNoOffsetBackAndYieldsToARecordOfItsKeyThatWasFetchedMeanwhile() {
        var old = new ConsumerRecord<>(FIRST.topic(), FIRST.partition(), 0, "z".getBytes(UTF_8), "z1".getBytes(UTF_8));
        var queued = new CompletableFuture<RedriveResult.Outcome>();
        var overtaken = new CompletableFuture<RedriveResult.Outcome>();
        queue.assign(Set.of(FIRST), Set.of());
        queue.watch(List.of(queue.keyOf(old)));

        queue.redrive(old, queued);
        assertThat(queue.finishedOffset(FIRST, 9).offset()).isEqualTo(9);
        queue.add(List.of(new ConsumerRecord<>(FIRST.topic(), FIRST.partition(), 9, old.key(), old.value())));
        queue.redrive(old, overtaken);

        assertThat(overtaken).isCancelled();
        assertThat(queued).isNotDone();
        queue.revoke(List.of(FIRST));
        assertThat(queued).isCancelled();
    }

    @Test
    void onlyThePartitionThatFillsTheBufferIsFull() {
        add(FIRST, Collections.nCopies(1_000, "a").toArray(String[]::new));
        add(SECOND, "b1");
        assertThat(queue.full()).containsExactly(FIRST);
        assertThat(queue.fullOfFailures()).isEmpty();

        run(Duration.ofMillis(100), failing(defect, ""));

        assertThat(queue.fullOfFailures()).containsExactly(FIRST);
    }

    @Test
    void aTenantsOutageHoldsItsRecordsInOrderAndNoOthers() {
        queue = queueOfTenants(1);
        add(FIRST, "a1 south", "b1 south", "a2 north", "a3 south", "c1 north");

        run(
                Duration.ofMinutes(90),
                value -> value.endsWith("south") ? failure(Kind.TENANT_OUTAGE, new ConnectException()) : null);

        assertThat(handled).containsExactly("a2 north", "c1 north");
        assertThat(calls).doesNotContain("b1 south");
        var committed = queue.finishedOffset(FIRST, 5);
        assertThat(committed.offset()).isZero();
        assertThat(OtherTenantsOffset.finishedFor(List.of("north"), committed)).isEqualTo(5);
        assertThat(OtherTenantsOffset.finishedFor(List.of("north", "south"), committed))
                .isZero();

        run(Duration.ofSeconds(10), _ -> null);

        assertThat(handled).endsWith("a1 south", "b1 south", "a3 south");
    }

    @Test
    void aBatchHasOneTenant() {
        queue = queueOfTenants(10);
        add(FIRST, "a1 south", "a2 north", "b1 south");

        assertThat(queue.next(0).orElseThrow().records())
                .extracting(ConsumerRecord::offset)
                .containsExactly(0L, 2L);
    }

    /// A record's tenant follows the space in its value.
    private static KeyQueue queueOfTenants(int batchSize) {
        return new KeyQueue(
                new KeyQueue.Limits(1, batchSize, 500_000),
                new RetryPolicy(16),
                record -> new String((byte[]) record.value(), UTF_8).substring(3));
    }

    private static KeyQueue queue(int workers, int batchSize) {
        return new KeyQueue(new KeyQueue.Limits(workers, batchSize, 500_000), new RetryPolicy(16), _ -> "");
    }

    private static RecordFailure failure(Kind kind, Exception cause) {
        return new RecordFailure(kind, cause);
    }

    private static Function<String, RecordFailure> failing(RecordFailure failure, String prefix) {
        return value -> value.startsWith(prefix) ? failure : null;
    }

    private void add(TopicPartition partition, String... values) {
        queue.add(Stream.of(values)
                .map(value -> value.getBytes(UTF_8))
                .map(value -> new ConsumerRecord<>(
                        partition.topic(), partition.partition(), offsets++, Arrays.copyOf(value, 1), value))
                .toList());
    }

    /// @param handler returns a value's failure, or null if it succeeds
    private void run(Duration time, Function<String, RecordFailure> handler) {
        var endNs = nowNs + time.toNanos();
        while (nowNs < endNs) {
            queue.next(nowNs)
                    .ifPresentOrElse(turn -> call(turn, handler), () -> nowNs = Math.min(endNs, queue.nextDueNs()));
        }
    }

    private void call(Turn turn, Function<String, RecordFailure> handler) {
        var value = new String(turn.first().record.value(), UTF_8);
        calls.add(value);
        nowNs += callTime.apply(value).toNanos();
        var failure = handler.apply(value);
        if (failure == null) {
            handled.add(value);
            queue.finished(turn, !value.equals("duplicate"), nowNs);
        } else if (queue.failed(turn, failure, nowNs) == KeyQueue.Verdict.DEAD_LETTER) {
            deadLetters.add(value);
            queue.finished(turn, false, nowNs);
        }
    }
}
