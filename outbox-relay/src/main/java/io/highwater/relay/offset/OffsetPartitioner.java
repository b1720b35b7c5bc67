package io.highwater.relay.offset;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.utils.Utils;

/// Finds a partition that has the same leader as a record's partition. A wrong result, after a leader change or with a
/// custom partitioner, only costs extra requests.
///
/// @param partitionsOf returns a topic's partitions from the producer's metadata
public record OffsetPartitioner(Function<String, List<PartitionInfo>> partitionsOf) {
    /// Returns a partition of `topic` with the record's leader, or 0 if there is none.
    public int beside(ProducerRecord<byte[], byte[]> record, String topic) {
        return leaderOf(record)
                .flatMap(leader -> partitionsOf.apply(topic).stream()
                        .filter(partition -> leader.equals(partition.leader()))
                        .map(PartitionInfo::partition)
                        .min(Integer::compare))
                .orElse(0);
    }

    private Optional<Node> leaderOf(ProducerRecord<byte[], byte[]> record) {
        var partitions = partitionsOf.apply(record.topic());
        if (record.key() == null || partitions.isEmpty()) {
            return Optional.empty();
        }
        var index = Utils.toPositive(Utils.murmur2(record.key())) % partitions.size();
        return partitions.stream()
                .filter(partition -> partition.partition() == index)
                .findAny()
                .map(PartitionInfo::leader);
    }
}
