package io.highwater.broker.core.group;

import io.highwater.broker.protocol.message.ConsumerGroupDescribeResponse;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.coordinator.common.runtime.CoordinatorExecutor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorTimer;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.timeline.SnapshotRegistry;

/// Loads Highwater's records into Apache Kafka's group coordinator, which throws if their order or content is invalid.
final class KafkaCoordinator {
    private static final GroupCoordinatorConfig CONFIG = GroupCoordinatorConfig.fromProps(Map.of());
    private static final GroupCoordinatorMetrics METRICS = new GroupCoordinatorMetrics();

    private KafkaCoordinator() {}

    @SuppressWarnings("unchecked")
    static GroupCoordinatorShard replay(List<GroupRecord> log) {
        var context = new LogContext();
        var shard = new GroupCoordinatorShard.Builder(
                        CONFIG, new GroupConfigManager(CONFIG, ShareGroupConfig.fromProps(Map.of())))
                .withLogContext(context)
                .withTime(Time.SYSTEM)
                .withTimer(unused(CoordinatorTimer.class))
                .withExecutor(unused(CoordinatorExecutor.class))
                .withCoordinatorMetrics(METRICS)
                .withTopicPartition(new org.apache.kafka.common.TopicPartition("__consumer_offsets", 0))
                .withSnapshotRegistry(new SnapshotRegistry(context));
        var loaded = ((GroupCoordinatorShard.Builder) shard)
                .withAuthorizerPlugin(Optional.empty())
                .build();
        var story = new StringBuilder();
        var serde = new GroupCoordinatorRecordSerde();
        for (var record : log) {
            var value = GroupRecordCodec.valueBytes(record);
            var read = serde.deserialize(
                    ByteBuffer.wrap(GroupRecordCodec.keyBytes(record)), value == null ? null : ByteBuffer.wrap(value));
            story.append(record.keyType()).append(value == null ? "- " : " ");
            try {
                loaded.replay(0, -1, (short) -1, read);
            } catch (IllegalStateException e) {
                throw new AssertionError("refused after these types of records (- for a tombstone): " + story, e);
            }
        }
        return loaded;
    }

    /// Returns the consumer group's state, epochs and members, in the format of [#summary].
    static String load(List<GroupRecord> log) {
        var group = replay(log)
                .consumerGroupDescribe(List.of(GroupHost.GROUP), Long.MAX_VALUE)
                .getFirst();
        return List.of(group.errorCode(), group.groupState(), group.groupEpoch(), group.assignmentEpoch())
                + group.members().stream()
                        .map(one -> List.of(
                                        one.memberId(),
                                        one.memberEpoch(),
                                        one.memberType(),
                                        new TreeSet<>(one.subscribedTopicNames()),
                                        one.subscribedTopicRegex())
                                .toString())
                        .sorted()
                        .toList()
                        .toString();
    }

    static String summary(ConsumerGroupDescribeResponse.DescribedGroup group) {
        return List.of(group.errorCode(), group.groupState(), group.groupEpoch(), group.assignmentEpoch())
                + group.members().stream()
                        .map(one -> List.of(
                                        one.memberId(),
                                        one.memberEpoch(),
                                        one.memberType(),
                                        new TreeSet<>(one.subscribedTopicNames()),
                                        one.subscribedTopicRegex())
                                .toString())
                        .sorted()
                        .toList()
                        .toString();
    }

    /// Returns a no-op stub, which suffices because replay starts no timers or tasks.
    private static <T> T unused(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null));
    }
}
