package io.highwater.broker.server.runtime.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.config.ConfigDescriptions;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.metadata.RegisterBrokerRecord;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.ReplicationMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.cluster.ReplicaReports;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.StoredPartition;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.replication.ReplicaFetcherManager;
import io.highwater.broker.server.runtime.replication.ReplicationSetup;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaRolesTest {
    private static final int LEADER = 2;

    private final ManualShard shard = new ManualShard();
    private final List<CompletableFuture<Message>> fetches = new ArrayList<>();
    private final List<FetchRequest> requests = new ArrayList<>();

    /// When fetchers merge, the stopped instance would otherwise replace the reopened instance of the partition.
    @Test
    void aPartitionThatHasStoppedLeavesItsFetcher(@TempDir Path directory) {
        ReplicaFetcherManager fetchers = fetchers();
        var setup = new ReplicationSetup(
                Uuid.ZERO,
                1_000,
                (_, _) -> new CompletableFuture<>(),
                fetchers,
                new ReplicationMetrics(new MetricRegistry()));
        var roles = new ReplicaRoles(1, List.of(), new ConfigDescriptions(1, Map.of()), setup, new ReplicaReports());
        Partition partition = StoredPartition.open(new SystemDisk(), directory, shard);
        partition.follow(LEADER, 0);
        fetchers.assign(partition);
        shard.runAll();

        partition.stop();
        roles.end(partition);
        fetches.getFirst().complete(new FetchResponse().sessionId(1));

        assertThat(fetches).hasSize(1);
        partition.log().abandon();
    }

    @Test
    void aPartitionThatGetsAnotherLeaderDuringAFlushLeavesTheFetchSession(@TempDir Path one, @TempDir Path other) {
        ReplicaFetcherManager fetchers = fetchers();
        Partition moving = StoredPartition.open(new SystemDisk(), one, shard, new Uuid(0, 7));
        Partition staying = StoredPartition.open(new SystemDisk(), other, shard, new Uuid(0, 8));
        for (Partition partition : List.of(moving, staying)) {
            partition.follow(LEADER, 0);
            fetchers.assign(partition);
        }
        shard.runAll();
        fetches.getFirst().complete(nextRecordOf(moving));

        moving.follow(LEADER + 1, 1);
        fetchers.assign(moving);
        shard.runAll();

        assertThat(requests).hasSize(2);
        assertThat(requests.getLast().forgottenTopicsData())
                .extracting(forgotten -> forgotten.topicId())
                .containsExactly(moving.topicId());
        moving.log().abandon();
        staying.log().abandon();
    }

    private static FetchResponse nextRecordOf(Partition partition) {
        var batch = new RecordBatchBuilder(Compression.NONE)
                .baseOffset(partition.log().nextOffset())
                .leaderEpoch(0)
                .append(0, null, new byte[1])
                .build(UnpooledByteBufAllocator.DEFAULT);
        var topic = new FetchResponse.FetchableTopicResponse()
                .topicId(partition.topicId())
                .partitions(List.of(new FetchResponse.PartitionData().records(new BufferRecords(batch))));
        return new FetchResponse().sessionId(1).responses(List.of(topic));
    }

    private ReplicaFetcherManager fetchers() {
        var leader = new RegisterBrokerRecord().brokerId(LEADER);
        leader.endPoints()
                .add(new RegisterBrokerRecord.BrokerEndpoint().name("PLAINTEXT").host("localhost"));
        var metadata = new MetadataCache("PLAINTEXT");
        metadata.publish(MetadataImage.EMPTY.apply(MetadataRecord.of(leader)), 1);
        return new ReplicaFetcherManager(
                new ReplicaFetcherManager.Settings(1, 500, 1_000, 1_000, 100),
                new Shards(List.of(shard)),
                new Leader(),
                new ReplicationThrottle(() -> Long.MAX_VALUE),
                metadata,
                () -> 1);
    }

    /// A leader whose fetch responses the test completes.
    private final class Leader implements Peers {
        @Override
        @SuppressWarnings("unchecked") // all requests are fetches
        public <R extends Message> CompletionStage<R> ask(Shard home, Peer to, PeerRequest<R> request) {
            requests.add((FetchRequest) request.body());
            fetches.add(new CompletableFuture<>());
            return (CompletionStage<R>) fetches.getLast();
        }

        @Override
        public void onDisconnected(Consumer<Peer> listener) {}
    }
}
