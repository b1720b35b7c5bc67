package io.highwater.broker.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.image.ImageWriter;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.metadata.PartitionRecord;
import io.highwater.broker.protocol.metadata.RegisterBrokerRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests cordoned log directories, which receive no new replicas (KIP-1066).
class CordonedDirectoriesTest {
    private final Cluster cluster = new Cluster(3);

    @Test
    void aBrokerWithoutADirectoryToWriteToGetsNoNewReplicas() {
        cordon(2, logDirs(2));

        assertThat(create(new CreatableTopic().name("a").numPartitions(6).replicationFactor((short) 2)))
                .isEqualTo(ErrorCode.NONE);

        assertThat(cluster.image.topic("a").orElseThrow().partitions())
                .allSatisfy(partition -> assertThat(partition.replicas()).containsExactlyInAnyOrder(1, 3));
        assertThat(create(byHand("b", 2))).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        assertThat(create(new CreatableTopic().name("c").numPartitions(1).replicationFactor((short) 3)))
                .isEqualTo(ErrorCode.INVALID_REPLICATION_FACTOR);

        cordon(2, List.of());

        assertThat(create(byHand("b", 2))).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aSnapshotKnowsWhatIsCordoned() {
        cordon(2, logDirs(2));

        assertThat(MetadataImage.EMPTY.apply(ImageWriter.recordsOf(cluster.image)))
                .isEqualTo(cluster.image);
    }

    /// Apache Kafka 3.9 and 4.2 read record versions only up to the newest one of their metadata version.
    @Test
    void recordsAreWrittenForTheLevelOfTheCluster() {
        var registration = new MetadataRecord(new RegisterBrokerRecord(), (short) 4);
        var partition = new MetadataRecord(new PartitionRecord(), (short) 2);

        assertThat(registration.at((short) 29).version()).isEqualTo((short) 3);
        assertThat(registration.at((short) 30).version()).isEqualTo((short) 4);
        assertThat(partition.at((short) 22).version()).isEqualTo((short) 1);
        assertThat(partition.at((short) 23).version()).isEqualTo((short) 2);
    }

    private List<Uuid> logDirs(int broker) {
        return cluster.image.brokers().get(broker).logDirs();
    }

    private void cordon(int broker, List<Uuid> directories) {
        var heartbeat = cluster.heartbeat(broker).cordonedLogDirs(directories);
        cluster.commit(cluster.controller.heartbeat(cluster.image, heartbeat, 0));
    }

    private static CreatableTopic byHand(String name, int broker) {
        return new CreatableTopic()
                .name(name)
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .assignments(List.of(
                        new CreatableReplicaAssignment().partitionIndex(0).brokerIds(List.of(broker))));
    }

    private ErrorCode create(CreatableTopic topic) {
        var request = new CreateTopicsRequest().topics(List.of(topic));
        var response = cluster.commit(cluster.controller.createTopics(cluster.image, request, (short) 7));
        return ErrorCode.of(response.topics().getFirst().errorCode());
    }
}
