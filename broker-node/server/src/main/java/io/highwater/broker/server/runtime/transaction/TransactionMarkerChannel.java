package io.highwater.broker.server.runtime.transaction;

import io.highwater.broker.core.transaction.TxnMarker;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.WriteTxnMarkersRequest;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Writes transaction markers: directly to local leader partitions, and with WriteTxnMarkers to remote ones.
///
/// Thread-safety: any shard.
public final class TransactionMarkerChannel {
    private static final int TIMEOUT_MS = 3_000;
    private static final long FIRST_BACKOFF_MS = 10;
    private static final long MAX_BACKOFF_MS = 250;

    private final int nodeId;
    private final Shards shards;
    private final MetadataCache metadata;
    private final Partitions partitions;
    private final GroupCoordinatorService groups;
    private final Peers peers;

    /// The coordinator that sends a marker.
    ///
    /// @param partition the coordinator's own partition
    /// @param epoch the leader epoch in which it was loaded
    /// @param isActive whether it is still the coordinator; evaluated on its shard
    record Sender(TopicPartition partition, int epoch, Shard shard, BooleanSupplier isActive) {}

    public TransactionMarkerChannel(
            int nodeId,
            Shards shards,
            MetadataCache metadata,
            Partitions partitions,
            GroupCoordinatorService groups,
            Peers peers) {
        this.nodeId = nodeId;
        this.shards = shards;
        this.metadata = metadata;
        this.partitions = partitions;
        this.groups = groups;
        this.peers = peers;
    }

    /// Appends a marker to local partitions; completes on `home` with each partition's result once it is committed.
    public CompletionStage<Map<TopicPartition, ErrorCode>> write(
            Shard home, TxnMarker marker, int coordinatorEpoch, List<TopicPartition> targets) {
        return ScatterGather.gather(home, targets, shards::of, id -> write(id, marker, coordinatorEpoch))
                .thenApply(errors -> IntStream.range(0, targets.size())
                        .boxed()
                        .collect(Collectors.toMap(targets::get, errors::get)));
    }

    private CompletionStage<ErrorCode> write(TopicPartition id, TxnMarker marker, int coordinatorEpoch) {
        Partition partition = partitions.find(id);
        if (partition == null) {
            return CompletableFuture.completedFuture(metadata.missing(id));
        }
        if (id.topic().equals(GroupCoordinatorService.OFFSETS_TOPIC)) {
            return groups.endTransaction(id, marker, coordinatorEpoch);
        }
        return partition
                .leading()
                .map(leading -> leading.transactions().end(marker, coordinatorEpoch))
                .orElseGet(() -> CompletableFuture.completedFuture(ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    /// Retries until every partition has the marker, then calls `onWritten` on the sender's shard. Stops only if
    /// the sender is no longer the coordinator; its successor resends the marker.
    void send(Sender sender, TxnMarker marker, List<TopicPartition> targets, Runnable onWritten) {
        new Delivery(sender, marker, new HashSet<>(targets), onWritten).attempt(targets, FIRST_BACKOFF_MS);
    }

    /// The delivery of one marker. Each leader is retried independently, so a leaderless partition delays no other.
    private final class Delivery {
        private final Sender sender;
        private final TxnMarker marker;
        private final Set<TopicPartition> missing;
        private final Runnable onWritten;

        Delivery(Sender sender, TxnMarker marker, Set<TopicPartition> missing, Runnable onWritten) {
            this.sender = sender;
            this.marker = marker;
            this.missing = missing;
            this.onWritten = onWritten;
        }

        void attempt(List<TopicPartition> targets, long backoffMs) {
            if (!sender.isActive().getAsBoolean()) {
                return;
            }
            if (targets.isEmpty()) {
                sender.shard().execute(() -> answered(targets, Map.of(), backoffMs));
            }
            targets.stream()
                    .collect(Collectors.groupingBy(metadata::leaderOf))
                    .forEach((leader, led) -> ask(leader, led)
                            .exceptionally(_ -> Map.of())
                            .thenAcceptAsync(results -> answered(led, results, backoffMs), sender.shard()));
        }

        private CompletionStage<Map<TopicPartition, ErrorCode>> ask(int leader, List<TopicPartition> led) {
            if (leader == nodeId) {
                return write(sender.shard(), marker, sender.epoch(), led);
            }
            return metadata.peer(leader)
                    .map(peer ->
                            peers.ask(sender.shard(), peer, request(led)).thenApply(TransactionMarkerChannel::results))
                    .orElseGet(() -> CompletableFuture.completedFuture(Map.of()));
        }

        private void answered(List<TopicPartition> asked, Map<TopicPartition, ErrorCode> results, long backoffMs) {
            asked.stream()
                    .filter(id -> isWritten(results.get(id)) || isDeleted(id))
                    .forEach(missing::remove);
            List<TopicPartition> again =
                    asked.stream().filter(missing::contains).toList();
            if (!again.isEmpty()) {
                sender.shard().schedule(backoffMs, () -> attempt(again, Math.min(2 * backoffMs, MAX_BACKOFF_MS)));
            } else if (missing.isEmpty() && sender.isActive().getAsBoolean()) {
                onWritten.run();
            }
        }

        /// Whether the marker is done. A partition with a newer producer epoch has already seen this
        /// transaction end.
        private static boolean isWritten(@Nullable ErrorCode result) {
            return result == ErrorCode.NONE || result == ErrorCode.INVALID_PRODUCER_EPOCH;
        }

        /// Whether the partition was deleted. An image older than the coordinator's own leader epoch may just
        /// lack it.
        private boolean isDeleted(TopicPartition id) {
            return metadata.partition(sender.partition())
                            .filter(own -> own.leaderEpoch() >= sender.epoch())
                            .isPresent()
                    && metadata.partition(id).isEmpty();
        }

        private PeerRequest<WriteTxnMarkersResponse> request(List<TopicPartition> led) {
            var written = new WriteTxnMarkersRequest.WritableTxnMarker()
                    .producerId(marker.producer().id())
                    .producerEpoch(marker.producer().epoch())
                    .transactionResult(marker.commits())
                    .transactionVersion(marker.version().level())
                    .coordinatorEpoch(sender.epoch());
            TopicPartition.byTopic(led)
                    .forEach((topic, indexes) -> written.topics()
                            .add(new WriteTxnMarkersRequest.WritableTxnMarkerTopic()
                                    .name(topic)
                                    .partitionIndexes(indexes)));
            return new PeerRequest<>(
                    ApiKey.WRITE_TXN_MARKERS,
                    WriteTxnMarkersRequest.HIGHEST_VERSION,
                    new WriteTxnMarkersRequest().markers(List.of(written)),
                    WriteTxnMarkersResponse::read,
                    TIMEOUT_MS);
        }
    }

    private static Map<TopicPartition, ErrorCode> results(WriteTxnMarkersResponse response) {
        var results = new HashMap<TopicPartition, ErrorCode>();
        for (var topic : response.markers().getFirst().topics()) {
            for (var partition : topic.partitions()) {
                results.put(
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        ErrorCode.of(partition.errorCode()));
            }
        }
        return results;
    }
}
