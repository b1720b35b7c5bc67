package io.highwater.broker.server.runtime.transaction;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.core.transaction.ProducerIdResult;
import io.highwater.broker.core.transaction.TransactionCoordinator;
import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.TransactionMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.coordinator.CoordinatorRuntime;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import io.netty.buffer.ByteBufUtil;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// The entry point to all transaction coordinators of the node. Each method calls the [TransactionCoordinator] method
/// of the same name, and completes on any shard once the result is committed.
///
/// Thread-safety: may be called from any shard; each coordinator is accessed only on its own shard.
public final class TransactionCoordinatorService {
    private final TransactionSetup setup;
    private final TransactionMarkerChannel markers;
    private final CoordinatorRuntime<TransactionCoordinatorShard> coordinators;

    /// @param producerIds supplies an unused producer id
    public TransactionCoordinatorService(
            TransactionSetup setup,
            Shards shards,
            Background background,
            MetadataCache metadata,
            TransactionMarkerChannel markers,
            Supplier<CompletionStage<Long>> producerIds,
            TransactionMetrics metrics,
            Limits limits) {
        this.setup = setup;
        this.markers = markers;
        Supplier<TransactionVersion> version =
                () -> TransactionVersion.of(metadata.image().features().getOrDefault(Features.TRANSACTIONS, (short) 0));
        var environment = new RunningCoordinator.Environment(setup, markers, producerIds, version, metrics, limits);
        this.coordinators = new CoordinatorRuntime<>(
                InternalTopics.TRANSACTION_STATE,
                shards,
                metadata,
                partition -> new TransactionCoordinatorShard(partition, background, environment));
    }

    public CoordinatorRuntime<?> coordinators() {
        return coordinators;
    }

    public TransactionMarkerChannel markers() {
        return markers;
    }

    TransactionSetup setup() {
        return setup;
    }

    public CompletionStage<ProducerIdResult> initProducerId(
            String id, String user, ProducerIdAndEpoch current, int timeoutMs) {
        if (!id.isEmpty() && (timeoutMs <= 0 || timeoutMs > setup.maxTimeoutMs())) {
            return CompletableFuture.completedFuture(ProducerIdResult.refused(ErrorCode.INVALID_TRANSACTION_TIMEOUT));
        }
        return grant(id, (coordinator, context) -> coordinator.initProducerId(id, user, current, timeoutMs, context));
    }

    public CompletionStage<ProducerIdResult> end(
            String id, ProducerIdAndEpoch producer, boolean commits, TransactionVersion version) {
        return grant(id, (coordinator, context) -> coordinator.end(id, producer, commits, version, context));
    }

    private CompletionStage<ProducerIdResult> grant(String id, RunningCoordinator.Decision<ProducerIdResult> decision) {
        return ask(
                id,
                running -> running.afterEnding(id, () -> running.decideEpoch(id, decision, ProducerIdResult::refused)),
                ProducerIdResult::refused);
    }

    public CompletionStage<Map<TopicPartition, ErrorCode>> addPartitions(
            String id, ProducerIdAndEpoch producer, Collection<TopicPartition> partitions, TransactionVersion version) {
        RunningCoordinator.Decision<ErrorCode> add =
                (coordinator, context) -> coordinator.addPartitions(id, producer, partitions, version, context.nowMs());
        return ask(id, running -> running.afterEnding(id, () -> running.decide(add, error -> error)), error -> error)
                .thenApply(error -> each(partitions, _ -> error));
    }

    public CompletionStage<Map<TopicPartition, ErrorCode>> verify(
            String id, ProducerIdAndEpoch producer, Collection<TopicPartition> partitions) {
        return read(
                id,
                coordinator -> each(partitions, partition -> coordinator.verify(id, producer, partition)),
                error -> each(partitions, _ -> error));
    }

    private static Map<TopicPartition, ErrorCode> each(
            Collection<TopicPartition> partitions, Function<TopicPartition, ErrorCode> result) {
        var results = new LinkedHashMap<TopicPartition, ErrorCode>();
        partitions.forEach(partition -> results.put(partition, result.apply(partition)));
        return results;
    }

    /// Reads from the coordinator of a transactional id.
    public <T> CompletionStage<T> read(
            String id, Function<TransactionCoordinator, T> reading, Function<ErrorCode, T> refusal) {
        return ask(id, running -> running.decide((coordinator, _) -> reading.apply(coordinator), refusal), refusal);
    }

    /// Reads from every coordinator of the node, passing its current time in milliseconds; completes on `home`.
    public <T> CompletionStage<List<T>> readAll(
            Shard home, BiFunction<TransactionCoordinator, Long, T> reading, Function<ErrorCode, T> refusal) {
        RunningCoordinator.Decision<T> read = (coordinator, context) -> reading.apply(coordinator, context.nowMs());
        return coordinators.askAll(home, host -> host.coordinator().decide(read, refusal), refusal);
    }

    private <T> CompletionStage<T> ask(
            String id, Function<RunningCoordinator, CompletionStage<T>> question, Function<ErrorCode, T> refusal) {
        return isValid(id)
                ? coordinators.ask(id, host -> question.apply(host.coordinator()), refusal)
                : CompletableFuture.completedFuture(refusal.apply(ErrorCode.INVALID_REQUEST));
    }

    /// Whether the id fits into a record key. Invalid UTF-8 bytes grow when they are encoded again.
    private static boolean isValid(String id) {
        return !id.isEmpty() && ByteBufUtil.utf8Bytes(id) <= Short.MAX_VALUE;
    }
}
