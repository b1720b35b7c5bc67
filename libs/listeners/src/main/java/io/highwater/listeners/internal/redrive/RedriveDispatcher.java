package io.highwater.listeners.internal.redrive;

import io.highwater.kafka.deadletter.DeadLetterId;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.Ledger;
import io.highwater.kafka.deadletter.RedriveReader;
import io.highwater.kafka.deadletter.RedriveRequest;
import io.highwater.kafka.deadletter.RedriveResult;
import io.highwater.kafka.deadletter.RedriveResult.Outcome;
import io.highwater.kafka.internal.Scan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/// Carries out the redrives that concern this instance's partitions, and writes their results. A request stands until
/// it has a result, so after a kill or a rebalance the partition's next owner takes it up.
///
/// Thread-safety: none.
final class RedriveDispatcher {

    /// Limits of one group's redriven records in memory. Those that fail stay there through all their attempts.
    private static final int MAX_RECORDS = 1_000;

    private static final int MAX_BYTES = 4_000_000;

    private final LocalListeners listeners;
    private final Scan scan;
    private final Supplier<Producer<byte[], byte[]>> producer;
    private final Runnable onOutcome;
    private final Set<String> topics = new HashSet<>();
    private final Map<DeadLetterId, Running> running = new HashMap<>();
    private Ledger ledger = new Ledger(Set.of());
    private RedriveReader reader;

    private record Running(
            RedriveRequest request, CompletableFuture<Outcome> outcome, CompletableFuture<RedriveResult> result) {}

    private record Destination(String group, TopicPartition partition) {}

    /// @param onOutcome called on any thread when [#step] has a result to write
    RedriveDispatcher(
            LocalListeners listeners, Scan scan, Supplier<Producer<byte[], byte[]>> producer, Runnable onOutcome) {
        this.listeners = listeners;
        this.scan = scan;
        this.producer = producer;
        this.onOutcome = onOutcome;
        this.reader = new RedriveReader(scan, ledger);
    }

    /// Writes the results that are ready, and begins the redrives that are new.
    void step() throws InterruptedException, ExecutionException {
        writeResults();
        if (topics.addAll(listeners.activeDeadLetterTopics())) {
            ledger = new Ledger(topics);
            reader = new RedriveReader(scan, ledger);
        }
        // This also reads the results that were just written, or their redrives would begin again.
        ledger.catchUp(scan);
        running.forEach(this::cancelIfWithdrawn);
        running.values().removeIf(redrive -> redrive.result().isCompletedExceptionally());
        var failures = new ArrayList<KafkaException>();
        for (var each : newRequests().entrySet()) {
            try {
                begin(each.getKey(), each.getValue());
            } catch (InterruptException e) {
                throw e;
            } catch (KafkaException e) {
                failures.add(e); // One topic's missing right must not hold up the others.
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /// A discard stops a record that waits for its next attempt.
    private void cancelIfWithdrawn(DeadLetterId id, Running redrive) {
        var request = ledger.requests().get(id);
        if (request == null || request.round() != redrive.request().round()) {
            redrive.outcome().cancel(false);
        }
    }

    private Map<Destination, List<Map.Entry<DeadLetterId, RedriveRequest>>> newRequests() {
        return ledger.requests().entrySet().stream()
                .filter(each -> !running.containsKey(each.getKey()))
                .sorted(Comparator.comparingLong(each -> each.getValue().originalOffset()))
                .collect(Collectors.groupingBy(each ->
                        new Destination(each.getValue().group(), each.getValue().origin())));
    }

    private void begin(Destination destination, List<Map.Entry<DeadLetterId, RedriveRequest>> requests)
            throws InterruptedException, ExecutionException {
        var target = listeners.targetOf(destination.group(), destination.partition());
        var batch = firstThatFit(destination.group(), requests);
        if (target.isPresent() && !batch.isEmpty()) {
            deliver(target.get(), destination, batch);
        }
    }

    void writeResults() throws InterruptedException, ExecutionException {
        var sent = new HashMap<DeadLetterId, Future<?>>();
        running.forEach((id, redrive) -> {
            if (redrive.result().state() == Future.State.SUCCESS) {
                sent.put(id, producer.get().send(redrive.result().resultNow().toRecord(id)));
            }
        });
        for (var each : sent.entrySet()) {
            each.getValue().get();
            running.remove(each.getKey());
        }
    }

    private Map<DeadLetterId, RedriveRequest> firstThatFit(
            String group, List<Map.Entry<DeadLetterId, RedriveRequest>> requests) {
        var sizes = running.values().stream()
                .map(Running::request)
                .filter(request -> request.group().equals(group))
                .mapToLong(RedriveRequest::sizeBytes)
                .summaryStatistics();
        var bytes = sizes.getSum();
        var batch = new LinkedHashMap<DeadLetterId, RedriveRequest>();
        for (var each : requests) {
            if (bytes >= MAX_BYTES || sizes.getCount() + batch.size() >= MAX_RECORDS) {
                break;
            }
            bytes += each.getValue().sizeBytes();
            batch.put(each.getKey(), each.getValue());
        }
        return batch;
    }

    private void deliver(RedriveTarget target, Destination destination, Map<DeadLetterId, RedriveRequest> batch)
            throws InterruptedException, ExecutionException {
        var partition = destination.partition();
        var letters = reader.lettersOf(partition.topic() + DeadLetterTopics.SUFFIX, batch);
        var records = new HashMap<RedriveRequest, ConsumerRecord<byte[], byte[]>>();
        letters.forEach(
                (id, letter) -> reader.recordOf(letter).ifPresent(record -> records.put(batch.get(id), record)));
        var admitted = target.admit(records.values());
        if (admitted.isEmpty()) {
            return;
        }
        try (var admission = admitted.get()) {
            var overtaken = new HashSet<>(reader.overtakenOf(partition, records));
            overtaken.addAll(reader.supersededOf(
                    partition,
                    destination.group(),
                    records.keySet(),
                    record -> listeners.hasHandled(destination.group(), record)));
            for (var each : batch.entrySet()) {
                var request = each.getValue();
                var record = records.get(request);
                CompletableFuture<Outcome> outcome;
                if (record == null) {
                    outcome = CompletableFuture.failedFuture(new RedriveRefusedException("its record has expired"));
                } else {
                    outcome = overtaken.contains(request)
                            ? CompletableFuture.completedFuture(Outcome.OVERTAKEN)
                            : admission.deliver(record);
                }
                var letter = letters.get(each.getKey());
                track(
                        each.getKey(),
                        request,
                        outcome,
                        letter != null && letter.group().isEmpty(),
                        target);
                if (target instanceof UntypedTarget) {
                    writeResults(); // Without an inbox, a kill repeats each record whose result is not written.
                }
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback only wakes a thread.
    private void track(
            DeadLetterId id,
            RedriveRequest request,
            CompletableFuture<Outcome> outcome,
            boolean lacksGroup,
            RedriveTarget target) {
        var result = outcome.thenApply(
                        it -> lacksGroup ? resultWithoutGroup(request, it, target) : RedriveResult.of(request, it, ""))
                .exceptionallyCompose(thrown -> thrown.getCause() instanceof RedriveRefusedException refusal
                        ? CompletableFuture.completedFuture(
                                RedriveResult.of(request, Outcome.REFUSED, String.valueOf(refusal.getMessage())))
                        : CompletableFuture.failedFuture(thrown));
        running.put(id, new Running(request, outcome, result));
        result.thenRun(onOutcome);
    }

    /// A dead letter that names no group stays if this group had nothing to do, because another may have failed.
    private static RedriveResult resultWithoutGroup(RedriveRequest request, Outcome outcome, RedriveTarget target) {
        if (outcome == Outcome.SKIPPED) {
            return RedriveResult.of(
                    request,
                    Outcome.REFUSED,
                    "the group %s has handled it before, or skips it".formatted(request.group()));
        }
        return RedriveResult.of(
                request, outcome == Outcome.FAILED && target instanceof TypedTarget ? Outcome.REPLACED : outcome, "");
    }
}
