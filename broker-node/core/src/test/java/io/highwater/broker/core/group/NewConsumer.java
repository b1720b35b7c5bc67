package io.highwater.broker.core.group;

import io.highwater.broker.core.group.assignor.Partition;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A client of the `consumer` group protocol. Like a real one, it sends only changed fields, except after an error.
final class NewConsumer {
    static final int REBALANCE_TIMEOUT_MS = 60_000;

    final String id;

    @Nullable
    String instanceId;

    @Nullable
    String assignor;

    List<String> topics = List.of("events");
    String regex = "";
    int epoch;

    /// The last assignment received; `owned` holds the partitions in use.
    Set<Partition> assigned = Set.of();

    Set<Partition> owned = Set.of();

    private final GroupHost host;
    private @Nullable Sent sent;

    private record Sent(List<String> topics, String regex, Set<Partition> owned) {}

    NewConsumer(GroupHost host, String id) {
        this.host = host;
        this.id = id;
    }

    ConsumerGroupHeartbeatRequest request() {
        var request = new ConsumerGroupHeartbeatRequest()
                .groupId(GroupHost.GROUP)
                .memberId(id)
                .memberEpoch(epoch)
                .instanceId(instanceId);
        if (sent == null) {
            request.rebalanceTimeoutMs(REBALANCE_TIMEOUT_MS).serverAssignor(assignor);
        }
        if (sent == null || !sent.topics.equals(topics) || !sent.regex.equals(regex)) {
            request.subscribedTopicNames(topics).subscribedTopicRegex(regex);
        }
        if (sent == null || !sent.owned.equals(owned)) {
            request.topicPartitions(Partition.byTopic(
                    owned,
                    (topic, indexes) -> new ConsumerGroupHeartbeatRequest.TopicPartitions()
                            .topicId(topic)
                            .partitions(indexes)));
        }
        sent = new Sent(topics, regex, owned);
        return request;
    }

    long send(ConsumerGroupHeartbeatRequest request) {
        var context = host.context(1);
        host.run(host.coordinator.onConsumerGroupHeartbeat(request, context, host.nowMs));
        return context.token();
    }

    /// Sends a request and returns the response without applying it.
    ConsumerGroupHeartbeatResponse ask(ConsumerGroupHeartbeatRequest request) {
        return (ConsumerGroupHeartbeatResponse) host.reply(send(request));
    }

    ErrorCode error(ConsumerGroupHeartbeatRequest request) {
        return ErrorCode.of(ask(request).errorCode());
    }

    /// Applies a response, but does not revoke any partition yet.
    void hear(ConsumerGroupHeartbeatResponse response) {
        var assignment = response.assignment();
        switch (ErrorCode.of(response.errorCode())) {
            case NONE -> {
                epoch = response.memberEpoch();
                if (assignment != null) {
                    assigned = Partition.of(
                            assignment.topicPartitions(), topic -> topic.topicId(), topic -> topic.partitions());
                }
                if (assigned.containsAll(owned)) {
                    follow();
                }
            }
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, GROUP_ID_NOT_FOUND, FENCED_INSTANCE_ID -> startAnew();
            default -> missAnswer();
        }
    }

    void missAnswer() {
        sent = null;
    }

    void follow() {
        owned = assigned;
    }

    void startAnew() {
        epoch = 0;
        assigned = Set.of();
        follow();
        missAnswer();
    }

    /// Sends a heartbeat and applies the resulting assignment.
    ConsumerGroupHeartbeatResponse beat() {
        var response = ask(request());
        hear(response);
        follow();
        return response;
    }

    /// Resolves a pending regular expression, as the coordinator's host would.
    void resolve() {
        host.coordinator
                .regexToResolve(GroupHost.GROUP, id, host.nowMs)
                .ifPresent(due -> host.run(host.coordinator.onRegexResolved(
                        GroupHost.GROUP, due, host.topics.matching(due), host.topics.version(), host.nowMs)));
    }

    /// @param leaveEpoch -1, or -2 for a static member that will return
    long leave(int leaveEpoch) {
        var request = new ConsumerGroupHeartbeatRequest()
                .groupId(GroupHost.GROUP)
                .memberId(id)
                .instanceId(instanceId)
                .memberEpoch(leaveEpoch);
        startAnew();
        return send(request);
    }

    List<String> partitions() {
        return owned.stream()
                .map(one -> host.topics.label(one.topicId(), one.index()))
                .toList();
    }
}
