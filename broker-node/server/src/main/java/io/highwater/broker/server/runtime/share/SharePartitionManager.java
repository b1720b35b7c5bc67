package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.share.Acknowledgement;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/// The share partitions of this node. Each is loaded when a session first reads it, and unloaded when it is unused.
///
/// Thread-safety: each method runs on the shard that owns the partition, unless stated otherwise.
public final class SharePartitionManager {
    private final ShareGroups.Setup node;
    private final SharePartitionLeader.Context around;
    /// The share partitions, indexed by shard id; each map is accessed only on its shard.
    private final List<Map<SharePartitionKey, SharePartitionLeader>> hosts;

    SharePartitionManager(ShareGroups.Setup node, ShareConfigs configs, ShareStatePersister states) {
        this.node = node;
        this.around = new SharePartitionLeader.Context(
                configs,
                states,
                new DeadLetterWriter(node, configs),
                node.limits().budget(Limit.SHARE_SESSIONS),
                node.limits().budget(Limit.SHARE_LOCKS),
                new RateLimitedLogger(LoggerFactory.getLogger(SharePartitionManager.class)));
        this.hosts = node.shards().all().stream()
                .<Map<SharePartitionKey, SharePartitionLeader>>map(_ -> new HashMap<>())
                .toList();
    }

    /// Returns the memory budget of sessions and the share partitions that they load. Callable from any thread.
    public Budget sessionMemory() {
        return around.sessions();
    }

    /// Acquires records for a reader, which keeps the share partition loaded until [#leave] is called.
    public Acquisition acquire(TopicPartition id, ShareReader reader, Acquisition.Params params) {
        SharePartitionKey key = reader.key();
        ErrorCode refusal = checkLeader(id, key);
        if (refusal != ErrorCode.NONE) {
            return Acquisition.failed(refusal);
        }
        Map<SharePartitionKey, SharePartitionLeader> own = hostsAt(id);
        SharePartitionLeader host = own.get(key);
        if (host == null) {
            if (!around.sessions().admits(reader.user(), SharePartitionLeader.bytes(key))) {
                // Clients log this error and retry; they would throw for more specific ones.
                return Acquisition.failed(ErrorCode.UNKNOWN_SERVER_ERROR);
            }
            host = new SharePartitionLeader(
                    key,
                    Objects.requireNonNull(node.partitions().find(id)),
                    reader.user(),
                    around,
                    () -> own.remove(key));
            own.put(key, host);
            host.start();
        }
        return host.acquire(reader, params);
    }

    /// Completes when the acknowledgements are persisted, or with an error if they may not have been.
    public CompletionStage<ErrorCode> acknowledge(
            TopicPartition id, SharePartitionKey key, long session, List<Acknowledgement> all) {
        ErrorCode refusal = checkLeader(id, key);
        if (refusal != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(refusal);
        }
        SharePartitionLeader host = hostsAt(id).get(key);
        return host == null
                ? CompletableFuture.completedFuture(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                : host.acknowledge(session, all);
    }

    /// Removes a reader that has stopped fetching.
    ///
    /// @param endedSession its session, if that has ended; otherwise it may still acknowledge its acquired records
    public void leave(TopicPartition id, ShareReader reader, OptionalLong endedSession) {
        SharePartitionLeader host = hostsAt(id).get(reader.key());
        if (host != null) {
            host.leave(reader, endedSession);
        }
    }

    /// Counts the records that wait to be dead-lettered, by group id. Callable from any thread; completes on
    /// `home`.
    public CompletionStage<Map<String, Long>> waitingDeadLetters(Shard home) {
        var counts = new ConcurrentHashMap<String, Long>();
        return ScatterGather.gather(home, node.shards().all(), shard -> shard, shard -> {
                    hosts.get(shard.id())
                            .forEach((key, host) -> counts.merge(key.groupId(), host.waitingDeadLetters(), Long::sum));
                    return CompletableFuture.completedFuture(shard);
                })
                .thenApply(_ -> counts);
    }

    private ErrorCode checkLeader(TopicPartition id, SharePartitionKey key) {
        Partition partition = node.partitions().find(id);
        if (partition == null) {
            return node.metadata().missing(id);
        }
        return partition.topicId().equals(key.topicId())
                ? partition.reader().checkLeader(RecordBatch.NO_LEADER_EPOCH)
                : ErrorCode.UNKNOWN_TOPIC_ID;
    }

    private Map<SharePartitionKey, SharePartitionLeader> hostsAt(TopicPartition id) {
        return hosts.get(node.shards().of(id).id());
    }
}
