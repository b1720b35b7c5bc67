package io.highwater.broker.server.runtime.replication;

import io.highwater.broker.core.replication.ReplicationEffect;
import io.highwater.broker.core.replication.ReplicationEvent;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterPartitionRequest;
import io.highwater.broker.protocol.message.AlterPartitionResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.InSyncReplicaChanges;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the ISR changes of this node's leaders to the controller. Proposals are batched, one request is in flight at a
/// time, and it is retried until there is a response.
///
/// Thread-safety: [#propose] from any shard; the rest is owned by the first shard. Source: KIP-497, KIP-903.
public final class AlterPartitionManager implements InSyncReplicaChanges {
    private static final Logger LOG = LoggerFactory.getLogger(AlterPartitionManager.class);
    private static final long BACKOFF_MS = 50;

    private final int nodeId;
    private final Shard shard;
    private final MetadataCache metadata;
    private final LongSupplier brokerEpoch;
    private final Function<AlterPartitionRequest, CompletionStage<AlterPartitionResponse>> controller;
    private Map<Key, Proposal> waiting = new LinkedHashMap<>();
    private boolean busy;

    private record Key(Uuid topicId, int partition) {}

    private static final class Proposal {
        final Partition partition;
        final ReplicationEffect.Propose proposed;
        final CompletableFuture<ReplicationEvent.Refused> answer = new CompletableFuture<>();

        Proposal(Partition partition, ReplicationEffect.Propose proposed) {
            this.partition = partition;
            this.proposed = proposed;
        }
    }

    /// @param controller sends a request to the active controller, whether local or remote
    public AlterPartitionManager(
            int nodeId,
            Shard shard,
            MetadataCache metadata,
            LongSupplier brokerEpoch,
            Function<AlterPartitionRequest, CompletionStage<AlterPartitionResponse>> controller) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.metadata = metadata;
        this.brokerEpoch = brokerEpoch;
        this.controller = controller;
    }

    @Override
    public CompletionStage<ReplicationEvent.Refused> propose(Partition partition, ReplicationEffect.Propose proposed) {
        var proposal = new Proposal(partition, proposed);
        shard.execute(() -> {
            waiting.put(key(partition), proposal);
            if (!busy) {
                busy = true;
                // Deferred, so that other partitions' proposals with the same cause share the request.
                shard.execute(this::send);
            }
        });
        return proposal.answer;
    }

    private static Key key(Partition partition) {
        return new Key(partition.topicId(), partition.id().partition());
    }

    private void send() {
        waiting.values().removeIf(this::isOutdated);
        busy = !waiting.isEmpty();
        if (!busy) {
            return;
        }
        Map<Key, Proposal> sent = waiting;
        waiting = new LinkedHashMap<>();
        controller
                .apply(request(sent))
                .whenComplete((answer, error) -> shard.run(() -> {
                    if (error != null) {
                        again(sent, String.valueOf(error.getMessage()));
                    } else if (answer.errorCode() != 0) {
                        again(sent, ErrorCode.of(answer.errorCode()).name());
                    } else {
                        answered(sent, answer);
                        send();
                    }
                }));
    }

    /// Whether the partition epoch has advanced since the proposal. The leader learns of that from the image.
    private boolean isOutdated(Proposal proposal) {
        return metadata.image()
                .topic(proposal.partition.topicId())
                .flatMap(topic -> topic.partition(proposal.partition.id().partition()))
                .filter(now -> now.partitionEpoch() > proposal.proposed.partitionEpoch())
                .isPresent();
    }

    private AlterPartitionRequest request(Map<Key, Proposal> proposals) {
        var topics = new LinkedHashMap<Uuid, AlterPartitionRequest.TopicData>();
        proposals.forEach((key, proposal) -> topics.computeIfAbsent(
                        key.topicId(), id -> new AlterPartitionRequest.TopicData().topicId(id))
                .partitions()
                .add(data(key.partition(), proposal.proposed)));
        return new AlterPartitionRequest()
                .brokerId(nodeId)
                .brokerEpoch(brokerEpoch.getAsLong())
                .topics(new ArrayList<>(topics.values()));
    }

    private static AlterPartitionRequest.PartitionData data(int partition, ReplicationEffect.Propose proposed) {
        List<AlterPartitionRequest.BrokerState> inSync = new TreeMap<>(proposed.inSync())
                .entrySet().stream()
                        .map(replica -> new AlterPartitionRequest.BrokerState()
                                .brokerId(replica.getKey())
                                .brokerEpoch(replica.getValue()))
                        .toList();
        return new AlterPartitionRequest.PartitionData()
                .partitionIndex(partition)
                .leaderEpoch(proposed.leaderEpoch())
                .partitionEpoch(proposed.partitionEpoch())
                .newIsrWithEpochs(inSync);
    }

    private void again(Map<Key, Proposal> sent, String reason) {
        LOG.atDebug().addKeyValue("error", reason).log("in-sync replicas could not be changed; trying again");
        // Newer proposals take precedence.
        sent.forEach(waiting::putIfAbsent);
        shard.schedule(BACKOFF_MS, this::send);
    }

    // --- responses

    private void answered(Map<Key, Proposal> sent, AlterPartitionResponse answer) {
        for (AlterPartitionResponse.TopicData topic : answer.topics()) {
            for (AlterPartitionResponse.PartitionData data : topic.partitions()) {
                Proposal proposal = sent.get(new Key(topic.topicId(), data.partitionIndex()));
                if (proposal != null) {
                    Shard home = proposal.partition.shard();
                    home.run(() ->
                            answered(proposal, data, proposal.partition.shard().monotonicMs()));
                }
            }
        }
    }

    private static void answered(Proposal proposal, AlterPartitionResponse.PartitionData data, long nowMs) {
        ErrorCode error = ErrorCode.of(data.errorCode());
        switch (error) {
            case NONE -> {}
            case FENCED_LEADER_EPOCH,
                    INVALID_UPDATE_VERSION,
                    NEW_LEADER_ELECTED,
                    UNKNOWN_TOPIC_ID,
                    UNKNOWN_TOPIC_OR_PARTITION ->
                LOG.atDebug()
                        .addKeyValue("partition", proposal.partition)
                        .addKeyValue("error", error)
                        .log("a proposed change of the in-sync replicas is outdated");
            default -> {
                LOG.atInfo()
                        .addKeyValue("partition", proposal.partition)
                        .addKeyValue("error", error)
                        .log("the controller rejected a change of the in-sync replicas");
                proposal.answer.complete(new ReplicationEvent.Refused(proposal.proposed.partitionEpoch(), nowMs));
            }
        }
    }
}
