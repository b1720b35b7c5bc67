package io.highwater.listeners.internal.queue;

import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.listeners.internal.retry.Attempts;
import io.highwater.listeners.internal.retry.RecordFailure;
import io.highwater.listeners.internal.retry.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// The records that one consumer has fetched and not finished. The queue decides whose turn it is, which partitions are
/// full, and how far offsets may be committed. It has no thread, no clock and no I/O.
///
/// A key's records run one at a time, in order. Of a partition, the record that arrived first runs first, so one worker
/// keeps the partition's order. A failed record waits with its key for as long as its [Attempts] say. In an outage it
/// also reserves a worker, so that one worker still keeps the order. In a tenant's outage, it holds back that
/// tenant's other records instead. The records of a turn have one tenant.
///
/// Times are nanoseconds of a monotonic clock that is never negative.
///
/// Thread-safety: none.
public final class KeyQueue {
    private final Limits limits;
    private final RetryPolicy policy;
    private final Function<ConsumerRecord<?, ?>, String> tenantOf;
    private final Map<TopicPartition, PartitionQueue> partitions = new LinkedHashMap<>();

    /// The failed records that are not running, by due time: those that reserve a worker, and the others.
    private final NavigableSet<QueuedRecord> reserving = byDueTime();

    private final NavigableSet<QueuedRecord> retries = byDueTime();

    /// The records whose last call has met an outage.
    private final Map<QueuedRecord, RecordFailure> outages = new LinkedHashMap<>();

    /// The tenants that have a record in [#outages] for their own outage, and the first records of their other keys.
    private Set<String> waitingTenants = Set.of();

    private final Set<QueuedRecord> held = new HashSet<>();

    /// The keys of the running turns. They outlast a revocation, as the partition may be reassigned at once.
    private final Set<RecordKey> running = new HashSet<>();

    private final FairShare shares = new FairShare();
    private final FairShare.Account retryTime = new FairShare.Account();
    private final Comparator<QueuedRecord> byFairness = Comparator.<QueuedRecord>comparingLong(
                    head -> shares.usedNs(accountOf(head)))
            .thenComparingLong(head -> head.sequence);
    private int turns;
    private long arrivals;
    private int generation;
    private boolean holdsRedrives;
    private boolean isTrialDue;
    private boolean isStopping;

    /// @param workers the number of turns at once
    /// @param batchSize the number of records in a turn
    /// @param bytes the heap size of the records at which partitions become [#full]
    public record Limits(int workers, int batchSize, long bytes) {}

    /// The consequence of a failed turn.
    enum Verdict {
        /// The records come again, and have used up no attempt.
        UNCOUNTED,
        RETRY,
        /// The turn goes on until the caller has tried to publish the dead letter.
        DEAD_LETTER
    }

    public KeyQueue(Limits limits, RetryPolicy policy, Function<ConsumerRecord<?, ?>, String> tenantOf) {
        this.limits = limits;
        this.policy = policy;
        this.tenantOf = tenantOf;
    }

    public RecordKey keyOf(ConsumerRecord<?, ?> record) {
        return RecordKey.of(record, tenantOf.apply(record));
    }

    private static NavigableSet<QueuedRecord> byDueTime() {
        return new TreeSet<>(
                Comparator.<QueuedRecord>comparingLong(head -> head.dueNs).thenComparingLong(head -> head.sequence));
    }

    public void add(Iterable<ConsumerRecord<byte[], byte[]>> fetched) {
        for (var record : fetched) {
            var queued =
                    new QueuedRecord(record, keyOf(record), partitionOrNew(RecordKey.partitionOf(record)), arrivals++);
            // Records without a key have no state that a redrive could overwrite.
            if (!queued.partition.watched.isEmpty() && record.key() != null) {
                queued.partition.watched.remove(queued.key);
            }
            add(queued);
        }
    }

    private void add(QueuedRecord queued) {
        if (queued.partition.add(queued)) {
            offer(queued);
        }
    }

    /// Drops all records, because a read model is built anew. Turns that start from now on have this generation.
    public void beginGeneration(int next) {
        generation = next;
        revoke(List.copyOf(partitions.keySet()));
    }

    /// Sets whether redrives must wait, because they would overtake the earlier records of their keys.
    public void holdRedrives(boolean isHeld) {
        holdsRedrives = isHeld;
    }

    /// Whether the partition is assigned, and a redrive of its records may start.
    public boolean isServing(TopicPartition partition) {
        return !isStopping
                && !holdsRedrives
                && Optional.ofNullable(partitions.get(partition))
                        .filter(queue -> !queue.isPaused)
                        .isPresent();
    }

    /// Prepares a [#redrive] of these keys. The caller then looks in the topic for records that were fetched before.
    public void watch(Collection<RecordKey> keys) {
        keys.stream()
                .filter(key -> isServing(key.partition()))
                .forEach(key -> partitionOrNew(key.partition()).watched.add(key));
    }

    public void unwatch() {
        partitions.values().forEach(partition -> partition.watched.clear());
    }

    /// Queues a dead letter's record behind those of its key.
    ///
    /// @param outcome cancelled if a record of the key was fetched since [#watch], or if the partition is revoked.
    ///     The caller can cancel it to prevent further attempts
    public void redrive(ConsumerRecord<byte[], byte[]> record, CompletableFuture<RedriveResult.Outcome> outcome) {
        var partition = partitions.get(RecordKey.partitionOf(record));
        if (partition == null || !partition.watched.contains(keyOf(record))) {
            outcome.cancel(false);
            return;
        }
        var queued = new QueuedRecord(record, keyOf(record), partition, arrivals++);
        queued.redrive = outcome;
        add(queued);
    }

    /// Sets the partitions that share the memory limit, and those of them whose records must not start.
    public void assign(Set<TopicPartition> assignment, Set<TopicPartition> paused) {
        if (!assignment.containsAll(partitions.keySet())) {
            revoke(partitions.keySet().stream()
                    .filter(partition -> !assignment.contains(partition))
                    .toList());
        }
        assignment.forEach(partition -> partitionOrNew(partition).isPaused = paused.contains(partition));
    }

    /// Starts no more records of these partitions, until the next [#assign].
    public void pause(Collection<TopicPartition> paused) {
        paused.forEach(partition -> partitionOrNew(partition).isPaused = true);
    }

    /// Drops the records of these partitions. Their next owner fetches them again.
    public void revoke(Collection<TopicPartition> revoked) {
        revoked.forEach(partition ->
                Optional.ofNullable(partitions.remove(partition)).ifPresent(PartitionQueue::cancelRedrives));
        Stream.of(reserving, retries, held, outages.keySet()).forEach(heads -> heads.removeIf(head -> !contains(head)));
        releaseOrHold();
    }

    /// Starts no more records, except the rest of a batch. A filter has seen those, and might discard them as
    /// repetitions after a restart, and they would keep the batch's other records from being committed.
    public void stop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    /// Starts the next turn, if a worker is free and a record is due.
    Optional<Turn> next(long nowNs) {
        if (turns >= limits.workers()) {
            return Optional.empty();
        }
        if (isStopping) {
            return firstReady()
                    .filter(head -> head.isRestOfBatch && hasFreeWorker())
                    .findFirst()
                    .map(head -> start(List.of(head), false, nowNs));
        }
        var mayTry = isTrialDue;
        isTrialDue = false;
        var reserved = firstUnpaused(reserving);
        if (reserved != null && reserved.dueNs <= nowNs) {
            return Optional.of(start(List.of(reserved), false, nowNs));
        }
        if (hasFreeWorker()) {
            return Optional.ofNullable(fairest(nowNs)).map(head -> start(batchOf(head), false, nowNs));
        }
        return mayTry ? leastTried(nowNs).map(head -> start(List.of(head), true, nowNs)) : Optional.empty();
    }

    /// Chooses among the first due retry and the first ready record of each partition.
    private @Nullable QueuedRecord fairest(long nowNs) {
        var retry = firstUnpaused(retries);
        var best = retry != null && retry.dueNs <= nowNs ? retry : null;
        for (var partition : partitions.values()) {
            if (!partition.isPaused && !partition.ready.isEmpty()) {
                var head = partition.ready.first();
                best = best == null || byFairness.compare(head, best) < 0 ? head : best;
            }
        }
        return best;
    }

    private boolean hasFreeWorker() {
        return takenWorkers() < limits.workers();
    }

    private long takenWorkers() {
        return reserving.isEmpty() ? turns : turns + unpaused(reserving).count();
    }

    /// Returns the first ready record of each partition.
    private Stream<QueuedRecord> firstReady() {
        return unpausedPartitions()
                .filter(partition -> !partition.ready.isEmpty())
                .map(partition -> partition.ready.first());
    }

    private FairShare.Account accountOf(QueuedRecord head) {
        return head.attempts == null ? head.partition.time : retryTime;
    }

    /// Chooses the record for a trial. Each gets one in turn, because several may fail for reasons of their own.
    private Optional<QueuedRecord> leastTried(long nowNs) {
        return Stream.concat(
                        unpausedPartitions().flatMap(partition -> partition.ready.stream()),
                        unpaused(retries).takeWhile(head -> head.dueNs <= nowNs))
                .min(Comparator.<QueuedRecord>comparingInt(head -> head.trials)
                        .thenComparingLong(head -> head.sequence));
    }

    /// Returns the records that share the turn of this one. With several workers they have one key, or the first
    /// worker would leave nothing for the others.
    private List<QueuedRecord> batchOf(QueuedRecord head) {
        if (limits.batchSize() == 1 || head.attempts != null || head.runsAlone()) {
            return List.of(head);
        }
        var own = head.partition;
        var batch = limits.workers() > 1
                ? own.batchOf(head.key)
                : Stream.concat(Stream.of(own), unpausedPartitions().filter(other -> !other.equals(own)))
                        .flatMap(PartitionQueue::batchOfAllKeys);
        return batch.filter(queued -> queued.key.tenant().equals(head.key.tenant()))
                .limit(limits.batchSize())
                .toList();
    }

    private Turn start(List<QueuedRecord> records, boolean isTrial, long nowNs) {
        var turn = new Turn(
                records, accountOf(records.getFirst()), isTrial, nowNs, generation, ConcurrentHashMap.newKeySet());
        for (var queued : records) {
            placeOf(queued).remove(queued);
            running.add(queued.key);
        }
        shares.begin(turn.account());
        turns++;
        return turn;
    }

    /// Ends a turn whose records have taken effect or were skipped, unless the handler has left them.
    ///
    /// @param hasSucceeded whether a handler has run to its end, which shows that its servers are up
    void finished(Turn turn, boolean hasSucceeded, long nowNs) {
        for (var queued : turn.queued()) {
            if (turn.left().contains(queued.record)) {
                queued.isRestOfBatch = true;
                continue;
            }
            outages.remove(queued);
            queued.partition.remove(queued);
            queued.report(hasSucceeded ? RedriveResult.Outcome.HANDLED : RedriveResult.Outcome.SKIPPED);
        }
        if (hasSucceeded && !reserving.isEmpty()) {
            overtake(turn, nowNs);
        }
        isTrialDue |= turn.isTrial() && !hasSucceeded;
        end(turn, nowNs);
    }

    /// Ends a turn whose dead letter the broker has accepted.
    void deadLettered(Turn turn, long nowNs) {
        turn.first().report(RedriveResult.Outcome.FAILED);
        finished(turn, false, nowNs);
    }

    /// Frees the workers of the records whose outage has not affected this turn.
    private void overtake(Turn turn, long nowNs) {
        for (var head : List.copyOf(reserving)) {
            if (Objects.requireNonNull(head.attempts).overtake(turn.startNs(), nowNs)) {
                reserving.remove(head);
                head.reservesWorker = false;
                retries.add(head);
            }
        }
    }

    /// Decides what follows a failure, and ends the turn unless that is a dead letter.
    Verdict failed(Turn turn, RecordFailure failure, long nowNs) {
        var verdict = Verdict.UNCOUNTED;
        if (turn.queued().size() > 1 && !failure.concernsAll()) {
            turn.queued().forEach(queued -> queued.isRestOfBatch = true); // Any of them may be at fault.
        } else if (contains(turn.first())) {
            verdict = judge(turn, failure, nowNs);
        }
        if (verdict != Verdict.DEAD_LETTER) {
            end(turn, nowNs);
        }
        return verdict;
    }

    private Verdict judge(Turn turn, RecordFailure failure, long nowNs) {
        var head = turn.first();
        outages.remove(head);
        var isAlone = outages.isEmpty();
        if (failure.isOutage()) {
            outages.put(head, failure);
            // The record returns to its place, so the trial has not changed the order. In a tenant's outage it must
            // wait instead, because only its own retry ends the hold on that tenant.
            if (turn.isTrial() && failure.kind() != RecordFailure.Kind.TENANT_OUTAGE) {
                head.trials++;
                return Verdict.UNCOUNTED;
            }
        }
        var attempts = Objects.requireNonNullElseGet(head.attempts, () -> new Attempts(policy, limits.workers() > 1));
        head.attempts = attempts;
        var usedBefore = attempts.used();
        var wait = attempts.failed(failure, isAlone, nowNs);
        if (wait.isEmpty()) {
            return Verdict.DEAD_LETTER;
        }
        head.dueNs = nowNs + wait.get().delay().toNanos();
        head.reservesWorker = wait.get().reservesWorker();
        var isPartial =
                outages.keySet().stream().anyMatch(other -> other.attempts != null && other.attempts.isOvertaken());
        // A trial follows the failure at once. If the server came back in between, the trial would change the order.
        isTrialDue |= attempts.wantsTrial(isPartial, nowNs);
        return attempts.used() > usedBefore ? Verdict.RETRY : Verdict.UNCOUNTED;
    }

    /// Ends a turn whose dead letter was not accepted. The record is tried again after the delay.
    void postpone(Turn turn, Duration delay, long nowNs) {
        turn.first().dueNs = nowNs + delay.toNanos();
        turn.first().reservesWorker = false;
        end(turn, nowNs);
    }

    private void end(Turn turn, long nowNs) {
        turns--;
        shares.charge(turn.account(), nowNs - turn.startNs());
        for (var queued : turn.queued()) {
            if (running.remove(queued.key)) {
                Optional.ofNullable(partitions.get(queued.key.partition()))
                        .flatMap(partition -> partition.headOf(queued.key))
                        .ifPresent(this::offer);
            }
        }
        releaseOrHold();
    }

    /// Moves the records of the tenants whose outage has begun or ended.
    private void releaseOrHold() {
        if (outages.isEmpty() && waitingTenants.isEmpty()) {
            return;
        }
        var before = waitingTenants;
        waitingTenants = outages.entrySet().stream()
                .filter(each -> each.getValue().kind() == RecordFailure.Kind.TENANT_OUTAGE)
                .map(each -> each.getKey().key.tenant())
                .collect(Collectors.toSet());
        if (!waitingTenants.equals(before)) {
            var heads = new ArrayList<>(held);
            held.clear();
            for (var partition : partitions.values()) {
                heads.addAll(partition.ready);
                partition.ready.clear();
            }
            heads.forEach(this::offer);
        }
    }

    private void offer(QueuedRecord head) {
        if (!running.contains(head.key)) {
            placeOf(head).add(head);
        }
    }

    /// Returns the set in which the first record of a key waits for its turn.
    private Set<QueuedRecord> placeOf(QueuedRecord head) {
        if (head.attempts == null) {
            return waitingTenants.contains(head.key.tenant()) ? held : head.partition.ready;
        }
        return head.reservesWorker ? reserving : retries;
    }

    /// Returns the time from which [#next] has a turn, or `Long.MAX_VALUE` if that takes another event.
    long nextDueNs() {
        if (turns >= limits.workers() || isStopping) {
            return Long.MAX_VALUE;
        }
        if (!hasFreeWorker()) {
            return firstDueNs(reserving);
        }
        return firstReady().findAny().isPresent() ? 0 : Math.min(firstDueNs(reserving), firstDueNs(retries));
    }

    private static long firstDueNs(Set<QueuedRecord> heads) {
        var first = firstUnpaused(heads);
        return first == null ? Long.MAX_VALUE : first.dueNs;
    }

    /// Whether a record that arrived now would have to wait for a worker.
    boolean isSaturated(long nowNs) {
        return takenWorkers() + (nextDueNs() <= nowNs ? 1 : 0) >= limits.workers();
    }

    /// Returns the offset up to which all fetched records of the partition are finished. That of an unfinished record
    /// has its leader epoch, by which the next owner detects a truncation. A position has none, because it can stay
    /// for long, and an epoch of a deleted topic would stall the consumer of a new one.
    ///
    /// @param position the next offset that the consumer will fetch
    public OffsetAndMetadata finishedOffset(TopicPartition partition, long position) {
        var metadata = waitingTenants.isEmpty()
                ? ""
                : new OtherTenantsOffset(
                                lowest(partition, position, waitingTenants)
                                        .map(ConsumerRecord::offset)
                                        .orElse(position),
                                waitingTenants)
                        .toMetadata();
        return lowest(partition, position, Set.of())
                .map(record -> new OffsetAndMetadata(record.offset(), record.leaderEpoch(), metadata))
                .orElseGet(() -> new OffsetAndMetadata(position));
    }

    private Optional<ConsumerRecord<byte[], byte[]>> lowest(
            TopicPartition partition, long position, Set<String> ignoredTenants) {
        return Optional.ofNullable(partitions.get(partition))
                .flatMap(queue -> queue.lowest(ignoredTenants))
                .filter(record -> record.offset() < position);
    }

    /// Returns the partitions that must not be fetched: at the memory limit, those that have used their equal share,
    /// and at twice the limit all. The latter does not apply if no record is ready, because failed records would
    /// then stop every partition.
    public List<TopicPartition> full() {
        var bytes =
                partitions.values().stream().mapToLong(PartitionQueue::bytes).sum();
        if (bytes < limits.bytes()) {
            return List.of();
        }
        var areAllFull = bytes / 2 >= limits.bytes() && firstReady().findAny().isPresent();
        return partitions.entrySet().stream()
                .filter(each -> areAllFull || each.getValue().bytes() * partitions.size() >= limits.bytes())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns the [#full] partitions whose records mostly wait because of failures, and not for a worker.
    public List<TopicPartition> fullOfFailures() {
        return full().stream()
                .filter(partition -> 2 * partitionOrNew(partition).failingCount()
                        > partitionOrNew(partition).size())
                .toList();
    }

    /// Returns the failure of the record that has last met an outage, while that record is unfinished.
    public Optional<RecordFailure> outage() {
        return outages.values().stream().reduce((earlier, later) -> later);
    }

    boolean hasOutage() {
        return !outages.isEmpty();
    }

    /// Whether an outage keeps a worker from other records.
    public boolean isHeldUp() {
        return outages.keySet().stream().anyMatch(head -> head.reservesWorker);
    }

    /// Whether a turn is running, or a partition that is not paused has unfinished records.
    public boolean hasWork() {
        return turns > 0 || unpausedPartitions().anyMatch(partition -> partition.size() > 0);
    }

    public int runningTurns() {
        return turns;
    }

    boolean isRunningAny(Collection<TopicPartition> among) {
        return running.stream().anyMatch(key -> among.contains(key.partition()));
    }

    /// Counts the unfinished records of a topic.
    public int size(String topic) {
        return partitionsOf(topic).mapToInt(PartitionQueue::size).sum();
    }

    /// Counts the records of a topic that have used up an attempt, or wait behind such a record.
    public int failingCount(String topic) {
        return partitionsOf(topic).mapToInt(PartitionQueue::failingCount).sum();
    }

    private Stream<PartitionQueue> partitionsOf(String topic) {
        return partitions.entrySet().stream()
                .filter(each -> each.getKey().topic().equals(topic))
                .map(Map.Entry::getValue);
    }

    private static @Nullable QueuedRecord firstUnpaused(Set<QueuedRecord> heads) {
        return heads.isEmpty() ? null : unpaused(heads).findFirst().orElse(null);
    }

    private static Stream<QueuedRecord> unpaused(Set<QueuedRecord> heads) {
        return heads.stream().filter(head -> !head.partition.isPaused);
    }

    private Stream<PartitionQueue> unpausedPartitions() {
        return partitions.values().stream().filter(partition -> !partition.isPaused);
    }

    /// Whether an unfinished record is still queued, which it is not after a revocation.
    private boolean contains(QueuedRecord queued) {
        return queued.partition.equals(partitions.get(queued.key.partition()));
    }

    private PartitionQueue partitionOrNew(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, _ -> new PartitionQueue());
    }
}
