package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.share.DeadLetter;
import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Namespace;
import io.highwater.broker.server.runtime.partition.AppendOutcome;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.ReadOutcome;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.settings.Settings;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes dead letters to each share group's dead letter topic (KIP-1191).
///
/// Thread-safety: each call runs on the shard of its source partition.
final class DeadLetterWriter {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWriter.class);
    /// The last Produce version that identifies topics by name.
    private static final short PRODUCE_VERSION = 12;

    private static final int TIMEOUT_MS = 5_000;
    /// Maximum number of batches in memory at a time.
    private static final int AT_ONCE = 16;

    private static final CompletionStage<Integer> NONE_WRITTEN = CompletableFuture.completedFuture(0);

    private final ShareGroups.Setup node;
    private final ShareConfigs configs;
    private final Semaphore turns = new Semaphore(AT_ONCE);
    private final RateLimitedLogger obstacles = new RateLimitedLogger(LOG);
    private final RateLimitedLogger missingCopies = new RateLimitedLogger(LOG);

    private record Route(Namespace namespace, String groupId, Partition source, TopicPartition target) {}

    DeadLetterWriter(ShareGroups.Setup node, ShareConfigs configs) {
        this.node = node;
        this.configs = configs;
    }

    /// Makes one attempt. Completes on the source's shard with the number of leading dead letters that are done:
    /// they are on all in-sync replicas, or the group no longer has a dead letter topic.
    CompletionStage<Integer> send(String groupId, Partition source, List<DeadLetter> letters) {
        Namespace namespace = node.metadata().image().tenants().namespaceOf(groupId);
        String topic = namespace.qualifyTopic(configs.get(groupId, Settings.DEAD_LETTER_TOPIC));
        if (topic.isEmpty()) {
            return CompletableFuture.completedFuture(letters.size());
        }
        int partitions = node.metadata().partitionCount(topic);
        var route = new Route(
                namespace,
                groupId,
                source,
                new TopicPartition(topic, source.id().partition() % Math.max(1, partitions)));
        Optional<String> obstacle = obstacle(route, partitions > 0);
        obstacle.ifPresent(reason -> complain(route, reason));
        if (obstacle.isPresent() || !turns.tryAcquire()) {
            return NONE_WRITTEN;
        }
        return CompletableFuture.completedFuture(configs.get(groupId, Settings.DEAD_LETTER_COPY))
                .thenCompose(copies -> partitions == 0 ? create(route) : write(route, letters, copies))
                .handleAsync(
                        (count, error) -> {
                            turns.release();
                            if (error == null) {
                                return count;
                            }
                            complain(route, String.valueOf(error.getMessage()));
                            return 0;
                        },
                        source.shard());
    }

    /// Returns why the topic may not be used. The broker writes with its own privileges, so the topic must opt in.
    private Optional<String> obstacle(Route route, boolean exists) {
        String topic = route.target.topic();
        if (!Stream.of(topic, route.source.id().topic())
                .map(node.metadata().image().tenants()::namespaceOf)
                .allMatch(route.namespace::equals)) {
            return Optional.of("the group and both topics must belong to the same tenant, or to none");
        }
        String name = route.namespace.unqualify(topic);
        String prefix = configs.live().get(Settings.DEAD_LETTER_PREFIX);
        String optIn = Settings.TAKES_DEAD_LETTERS.name() + "=true";
        if (!name.startsWith(prefix) || name.startsWith("__")) {
            return Optional.of("the topic's name must begin with '%s', and not with __".formatted(prefix));
        }
        if (!exists) {
            return configs.live().get(Settings.DEAD_LETTER_AUTO_CREATE)
                    ? Optional.empty()
                    : Optional.of("create the topic with " + optIn);
        }
        return Settings.TAKES_DEAD_LETTERS.in(node.metadata().image().config(ConfigResource.topic(topic)))
                ? Optional.empty()
                : Optional.of("give the topic " + optIn);
    }

    /// Creates the dead letter topic with the replication factor of the source partition.
    private CompletionStage<Integer> create(Route route) {
        int replicas = node.metadata()
                .partition(route.source.id())
                .map(found -> found.replicas().size())
                .orElse(-1);
        var optIn = new CreateTopicsRequest.CreatableTopicConfig()
                .name(Settings.TAKES_DEAD_LETTERS.name())
                .value("true");
        var topic = new CreatableTopic()
                .name(route.target.topic())
                .numPartitions(-1)
                .replicationFactor((short) replicas)
                .configs(List.of(optIn));
        return node.creation().apply(topic).thenApply(error -> {
            if (error != ErrorCode.NONE) {
                complain(route, "the topic cannot be created: " + error.message());
            }
            return 0;
        });
    }

    /// Writes a batch, halving it while it is too large. A single oversized record gets a dead letter without
    /// content.
    private CompletionStage<Integer> write(Route route, List<DeadLetter> letters, boolean copies) {
        Shard home = route.source.shard();
        return build(route, letters, copies)
                .thenCompose(batch -> produce(home, route.target, batch.bytes())
                        .thenComposeAsync(
                                error -> {
                                    boolean isTooLarge = error == ErrorCode.MESSAGE_TOO_LARGE
                                            || error == ErrorCode.RECORD_LIST_TOO_LARGE;
                                    return isTooLarge && (copies || batch.count() > 1)
                                            ? write(
                                                    route,
                                                    letters.subList(0, Math.ceilDiv(batch.count(), 2)),
                                                    copies && batch.count() > 1)
                                            : CompletableFuture.completedFuture(written(route, batch, error));
                                },
                                home));
    }

    private int written(Route route, DeadLetterBatch.Built batch, ErrorCode error) {
        if (error != ErrorCode.NONE) {
            complain(
                    route,
                    error == ErrorCode.INVALID_RECORD
                            ? "the topic refuses them; it must not be compacted"
                            : error.message());
            return 0;
        }
        if (batch.copies() < batch.count() && configs.get(route.groupId, Settings.DEAD_LETTER_COPY)) {
            missingCopies
                    .about(route.groupId, route.source.shard())
                    .addKeyValue("partition", route.source.id())
                    .log(
                            "dead letters have only headers: their records are gone, unreadable, or too large for {}",
                            route.target.topic());
        }
        return batch.count();
    }

    private CompletionStage<DeadLetterBatch.Built> build(Route route, List<DeadLetter> letters, boolean copies) {
        Partition source = route.source;
        if (!source.isInUse()) {
            return CompletableFuture.failedFuture(new IllegalStateException("the partition has left this broker"));
        }
        var origin = new TopicPartition(
                route.namespace.unqualify(source.id().topic()), source.id().partition());
        var batch = new DeadLetterBatch(
                route.namespace.unqualify(route.groupId),
                origin,
                letters,
                source.shard().nowMs());
        long logStart = source.logStartOffset();
        long first = Math.max(logStart, letters.getFirst().offset());
        Optional<FileRecords> originals = copies ? originals(source, first) : Optional.empty();
        return originals
                .map(slice -> node.background().submit(source.shard(), () -> batch.withCopies(slice, logStart)))
                .orElseGet(() -> CompletableFuture.completedFuture(batch.withoutCopies()));
    }

    /// @throws IllegalStateException while the original records are being downloaded from the object store
    private static Optional<FileRecords> originals(Partition source, long offset) {
        if (!source.tiering().isCold(offset)) {
            return source.reader().readLocal(offset, DeadLetterBatch.FULL_BYTES);
        }
        ReadOutcome read = source.reader().read(offset, DeadLetterBatch.FULL_BYTES, false, RecordBatch.NO_LEADER_EPOCH);
        if (read.records().isEmpty() && read.error() != ErrorCode.CORRUPT_MESSAGE) {
            throw new IllegalStateException("their records are not downloaded yet");
        }
        return read.records();
    }

    private CompletionStage<ErrorCode> produce(Shard home, TopicPartition target, ByteBuf batch) {
        int leader = node.metadata().leaderOf(target);
        if (leader == node.nodeId()) {
            return node.shards().of(target).ask(() -> append(target, batch));
        }
        var data = new ProduceRequest.PartitionProduceData()
                .index(target.partition())
                .records(new BufferRecords(batch));
        var body = new ProduceRequest()
                .acks(Partition.ACKS_ALL)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .name(target.topic())
                        .partitionData(List.of(data))));
        var request = new PeerRequest<>(ApiKey.PRODUCE, PRODUCE_VERSION, body, ProduceResponse::read, 2 * TIMEOUT_MS);
        return node.metadata()
                .peer(leader)
                .map(peer -> node.peers().ask(home, peer, request).thenApply(DeadLetterWriter::error))
                .orElseGet(() -> CompletableFuture.completedFuture(ErrorCode.LEADER_NOT_AVAILABLE));
    }

    private CompletionStage<ErrorCode> append(TopicPartition target, ByteBuf batch) {
        Partition partition = node.partitions().find(target);
        return partition == null
                ? CompletableFuture.completedFuture(node.metadata().missing(target))
                : partition
                        .append(batch, Partition.ACKS_ALL, TIMEOUT_MS, null, () -> {})
                        .thenApply(AppendOutcome::error);
    }

    private static ErrorCode error(ProduceResponse response) {
        return ErrorCode.of(
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    private void complain(Route route, String reason) {
        obstacles
                .about(route.groupId, route.source.shard())
                .addKeyValue("partition", route.source.id())
                .addKeyValue("topic", "%.250s".formatted(route.target.topic()))
                .log("dead letters wait: {}", reason);
    }
}
