package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.core.group.membership.CurrentAssignment;
import io.highwater.broker.core.group.state.Topic;
import io.highwater.broker.core.group.state.Topics;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ConsumerProtocolAssignment;
import io.highwater.broker.protocol.message.ConsumerProtocolSubscription;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.Unpooled;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiFunction;

/// Encodes and decodes the subscriptions and assignments that classic consumers embed in JoinGroup and SyncGroup: a
/// version, then a message. Later versions only append fields.
record EmbeddedProtocol(Topics topics) {
    private static final short NEWEST = 3;

    /// Parses the subscription of the member's first protocol, or returns empty if it is malformed.
    static Optional<ConsumerProtocolSubscription> subscription(ConsumerMemberMetadata.Classic member) {
        return member.protocols().stream()
                .findFirst()
                .flatMap(first -> read(first.metadata(), ConsumerProtocolSubscription::read));
    }

    /// Parses an assignment, or returns empty if it is malformed. Zero bytes mean that nothing is assigned yet.
    static Optional<ConsumerProtocolAssignment> assignment(byte[] bytes) {
        return bytes.length == 0
                ? Optional.of(new ConsumerProtocolAssignment())
                : read(bytes, ConsumerProtocolAssignment::read);
    }

    private static <M> Optional<M> read(byte[] bytes, BiFunction<MessageReader, Short, M> body) {
        try {
            var reader = new MessageReader(Unpooled.wrappedBuffer(bytes));
            var version = reader.readShort();
            return version < 0 ? Optional.empty() : Optional.of(body.apply(reader, (short) Math.min(version, NEWEST)));
        } catch (MalformedMessageException _) {
            return Optional.empty();
        }
    }

    /// Serializes a member's assignment in the version of its subscription. Deleted topics are left out.
    byte[] write(ConsumerMemberMetadata.Classic member, CurrentAssignment<Partition> progress) {
        var named = Partition.byTopic(
                progress.assigned().keySet(),
                (id, indexes) -> topics.withId(id)
                        .map(topic -> new ConsumerProtocolAssignment.TopicPartition()
                                .topic(topic.name())
                                .partitions(indexes)));
        var assignment = new ConsumerProtocolAssignment()
                .assignedPartitions(named.stream().flatMap(Optional::stream).toList());
        short version = read(member.protocols().getFirst().metadata(), (_, found) -> found)
                .orElse((short) 0);
        return MessageWriter.prefixed(version, assignment, version);
    }

    SortedSet<Partition> owned(ConsumerProtocolSubscription subscription) {
        return existing(Partition.of(
                subscription.ownedPartitions(), topic -> idOf(topic.topic()), topic -> topic.partitions()));
    }

    SortedSet<Partition> assigned(ConsumerProtocolAssignment assignment) {
        return existing(Partition.of(
                assignment.assignedPartitions(), topic -> idOf(topic.topic()), topic -> topic.partitions()));
    }

    private Uuid idOf(String name) {
        return topics.named(name).map(Topic::id).orElse(Uuid.ZERO);
    }

    private SortedSet<Partition> existing(SortedSet<Partition> partitions) {
        partitions.removeIf(one -> one.index() < 0
                || one.index()
                        >= topics.withId(one.topicId())
                                .map(Topic::partitionCount)
                                .orElse(0));
        return partitions;
    }
}
