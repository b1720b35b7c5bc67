package io.highwater.broker.core.group;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerProtocolAssignment;
import io.highwater.broker.protocol.message.ConsumerProtocolSubscription;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.HeartbeatResponse;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.protocol.message.SyncGroupResponse;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A classic-protocol consumer that revokes all partitions before it joins. As group leader, it assigns `events`.
final class ClassicConsumer {
    String id = "";

    @Nullable
    String instanceId;

    int generation = -1;
    Set<Partition> owned = Set.of();

    private final GroupHost host;
    private boolean needsJoin = true;
    private long waitingFor;

    ClassicConsumer(GroupHost host) {
        this.host = host;
    }

    static JoinGroupRequest joinRequest(String memberId, List<Integer> stillOwned) {
        var subscription = new ConsumerProtocolSubscription()
                .topics(List.of("events"))
                .ownedPartitions(List.of(new ConsumerProtocolSubscription.TopicPartition()
                        .topic("events")
                        .partitions(stillOwned)));
        return GroupHost.joinRequest(memberId)
                .protocols(List.of(new JoinGroupRequest.JoinGroupRequestProtocol()
                        .name("range")
                        .metadata(MessageWriter.prefixed((short) 3, subscription, (short) 3))));
    }

    static byte[] assignment(List<Integer> partitions) {
        var topic =
                new ConsumerProtocolAssignment.TopicPartition().topic("events").partitions(partitions);
        return MessageWriter.prefixed(
                (short) 3, new ConsumerProtocolAssignment().assignedPartitions(List.of(topic)), (short) 3);
    }

    /// Handles a response, or sends the next request.
    void step() {
        if (waitingFor == 0) {
            waitingFor = needsJoin ? join() : heartbeat();
        }
        if (host.isAnswered(waitingFor)) {
            var answer = host.reply(waitingFor);
            waitingFor = 0;
            switch (answer) {
                case JoinGroupResponse joined -> joined(joined);
                case SyncGroupResponse synced -> synced(synced);
                default -> isFine(((HeartbeatResponse) answer).errorCode());
            }
        }
    }

    /// Drops the pending response, as if the connection had failed.
    void missAnswer() {
        waitingFor = 0;
    }

    void startAnew() {
        id = "";
        owned = Set.of();
        needsJoin = true;
        missAnswer();
    }

    private long join() {
        return host.join(joinRequest(id, List.of()).groupInstanceId(instanceId), GroupHost.NEWEST_JOIN);
    }

    private long heartbeat() {
        var context = host.context(4);
        var request = new HeartbeatRequest()
                .groupId(GroupHost.GROUP)
                .memberId(id)
                .groupInstanceId(instanceId)
                .generationId(generation);
        host.run(host.coordinator.onHeartbeat(request, context, host.nowMs));
        return context.token();
    }

    private void joined(JoinGroupResponse response) {
        if (response.errorCode() == ErrorCode.MEMBER_ID_REQUIRED.code()) {
            id = response.memberId();
        } else if (isFine(response.errorCode())) {
            id = response.memberId();
            generation = response.generationId();
            var count = response.skipAssignment() ? 0 : response.members().size();
            var partitions = host.topics.named("events").orElseThrow().partitionCount();
            var assignments = new HashMap<String, byte[]>();
            for (var i = 0; i < count; i++) {
                var share = IntStream.iterate(i, next -> next < partitions, next -> next + count)
                        .boxed()
                        .toList();
                assignments.put(response.members().get(i).memberId(), assignment(share));
            }
            waitingFor = host.sync(id, generation, assignments);
        }
    }

    private void synced(SyncGroupResponse response) {
        if (isFine(response.errorCode())) {
            needsJoin = false;
            if (response.assignment().length > 0) {
                var reader = new MessageReader(Unpooled.wrappedBuffer(response.assignment()));
                owned = Partition.of(
                        ConsumerProtocolAssignment.read(reader, reader.readShort())
                                .assignedPartitions(),
                        topic -> host.topics.named(topic.topic()).orElseThrow().id(),
                        topic -> topic.partitions());
            }
        }
    }

    private boolean isFine(short code) {
        var error = ErrorCode.of(code);
        switch (error) {
            case NONE, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR -> {}
            case UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID -> startAnew();
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION -> {
                owned = Set.of();
                needsJoin = true;
            }
            default -> throw new AssertionError("a classic consumer ends with " + error);
        }
        return error == ErrorCode.NONE;
    }
}
