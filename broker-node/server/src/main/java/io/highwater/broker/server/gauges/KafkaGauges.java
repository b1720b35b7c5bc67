package io.highwater.broker.server.gauges;

import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.metrics.KafkaMetric;
import io.highwater.broker.server.metrics.KafkaName;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.replication.ReplicationState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The gauges of Apache Kafka's replica manager, partitions and logs. Reading blocks on the shards.
public record KafkaGauges(Node node) {
    /// The maximum of partitions with their own eight gauges, under-replicated ones first. The sums count all.
    private static final int MAX_PARTITIONS = 1_000;

    /// @param led the leader's replication state; empty on a follower
    private record Replica(TopicPartition id, long bytes, long start, long end, Optional<ReplicationState> led) {
        static Replica of(Partition partition) {
            return new Replica(
                    partition.id(),
                    partition.log().size(),
                    partition.logStartOffset(),
                    partition.nextOffset(),
                    ReplicationState.of(partition).stream().findAny());
        }

        int flag(Predicate<ReplicationState> condition) {
            return led.filter(condition).isPresent() ? 1 : 0;
        }
    }

    public List<KafkaMetric> read() {
        List<Replica> replicas =
                NodeGauges.await(node.partitions().survey(node.shards().first(), Replica::of));
        Stream<KafkaMetric> sums = Stream.of(
                sum("PartitionCount", replicas.size()),
                sum("LeaderCount", count(replicas, _ -> true)),
                sum("UnderReplicatedPartitions", count(replicas, ReplicationState::isUnderReplicated)),
                sum("UnderMinIsrPartitionCount", count(replicas, ReplicationState::isUnderMinInSync)),
                sum("AtMinIsrPartitionCount", count(replicas, ReplicationState::isAtMinInSync)),
                sum("OfflineReplicaCount", node.metadata().offline().count()));
        Stream<KafkaMetric> each = replicas.stream()
                .sorted(Comparator.comparingInt((Replica replica) -> -replica.flag(ReplicationState::isUnderReplicated))
                        .thenComparingInt(replica -> replica.id.partition()))
                .limit(MAX_PARTITIONS)
                .flatMap(KafkaGauges::gauges);
        return Stream.concat(sums, each).toList();
    }

    private static Stream<KafkaMetric> gauges(Replica replica) {
        TopicPartition id = replica.id;
        return Stream.of(
                log("Size", id, replica.bytes),
                log("LogStartOffset", id, replica.start),
                log("LogEndOffset", id, replica.end),
                partition("UnderReplicated", id, replica.flag(ReplicationState::isUnderReplicated)),
                partition("UnderMinIsr", id, replica.flag(ReplicationState::isUnderMinInSync)),
                partition("AtMinIsr", id, replica.flag(ReplicationState::isAtMinInSync)),
                partition(
                        "ReplicasCount",
                        id,
                        replica.led.map(ReplicationState::replicas).orElse(0)),
                partition(
                        "InSyncReplicasCount",
                        id,
                        replica.led.map(ReplicationState::inSync).orElse(0)));
    }

    private static int count(List<Replica> replicas, Predicate<ReplicationState> condition) {
        return replicas.stream().mapToInt(replica -> replica.flag(condition)).sum();
    }

    private static KafkaMetric sum(String name, Number value) {
        return new KafkaMetric.Gauge(new KafkaName("kafka.server", "ReplicaManager", name), value);
    }

    private static KafkaMetric log(String name, TopicPartition id, long value) {
        return tagged(new KafkaName("kafka.log", "Log", name), id, value);
    }

    private static KafkaMetric partition(String name, TopicPartition id, int value) {
        return tagged(new KafkaName("kafka.cluster", "Partition", name), id, value);
    }

    private static KafkaMetric tagged(KafkaName name, TopicPartition id, Number value) {
        return new KafkaMetric.Gauge(name.tag("topic", id.topic()).tag("partition", id.partition()), value);
    }
}
