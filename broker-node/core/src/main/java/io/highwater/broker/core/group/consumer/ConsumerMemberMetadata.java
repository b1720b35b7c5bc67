package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.membership.MemberMetadata;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ConsumerProtocolSubscription;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a consumer has said about itself.
///
/// @param topics   the names that it subscribes to, sorted and each once
/// @param regex    a regular expression for more names; empty for none
/// @param assignor the one that it asks for; null for any
/// @param classic  null unless it speaks the classic protocol
record ConsumerMemberMetadata(
        @Nullable String instanceId,
        @Nullable String rackId,
        String clientId,
        String clientHost,
        List<String> topics,
        String regex,
        int rebalanceTimeoutMs,
        @Nullable String assignor,
        @Nullable Classic classic)
        implements MemberMetadata {
    /// Of a member that has said nothing yet.
    static final ConsumerMemberMetadata BLANK =
            new ConsumerMemberMetadata(null, null, "", "", List.of(), "", -1, null, null);

    /// What a name or a protocol takes on the heap without its characters, with its place in the group's sums.
    private static final int NAME_BYTES = 100;

    /// What a topic's name takes in a list. The name itself is shared.
    static final int REFERENCE_BYTES = 4;

    /// What only a member of the classic protocol has.
    ///
    /// @param protocols at least one, in its order of preference
    record Classic(int sessionTimeoutMs, List<JoinGroupRequest.JoinGroupRequestProtocol> protocols) {
        Stream<String> names() {
            return protocols.stream()
                    .map(JoinGroupRequest.JoinGroupRequestProtocol::name)
                    .distinct();
        }
    }

    /// The members of a group mostly name the same topics, so all lists share one instance of each name.
    static List<String> sorted(List<String> names) {
        return names.stream().sorted().distinct().map(String::intern).toList();
    }

    /// Of a member of the classic protocol. Its client resolves regular expressions by itself.
    static ConsumerMemberMetadata ofClassic(
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            Classic classic,
            ConsumerProtocolSubscription subscription) {
        var rackId = subscription.rackId();
        return new ConsumerMemberMetadata(
                instanceId,
                rackId == null || rackId.isEmpty() ? null : rackId,
                clientId,
                clientHost,
                sorted(subscription.topics()),
                "",
                rebalanceTimeoutMs,
                null,
                classic);
    }

    /// With what a heartbeat changes. A field that is null has not changed.
    ConsumerMemberMetadata updated(ConsumerGroupHeartbeatRequest request, Caller caller) {
        var names = request.subscribedTopicNames();
        return new ConsumerMemberMetadata(
                request.instanceId() == null ? instanceId : request.instanceId(),
                request.rackId() == null ? rackId : request.rackId(),
                caller.clientId(),
                caller.clientHost(),
                names == null ? topics : sorted(names),
                Objects.requireNonNullElse(request.subscribedTopicRegex(), regex),
                request.rebalanceTimeoutMs() == -1 ? rebalanceTimeoutMs : request.rebalanceTimeoutMs(),
                request.serverAssignor() == null ? assignor : request.serverAssignor(),
                null);
    }

    static long bytesOf(String name) {
        return NAME_BYTES + 2L * name.length();
    }

    boolean isClassic() {
        return classic != null;
    }

    @Override
    public long bytes() {
        var texts = Stream.of(instanceId, rackId, clientId, regex, assignor);
        var protocols = classic == null ? List.<JoinGroupRequest.JoinGroupRequestProtocol>of() : classic.protocols;
        return (long) REFERENCE_BYTES * topics.size()
                + texts.filter(Objects::nonNull)
                        .mapToLong(ConsumerMemberMetadata::bytesOf)
                        .sum()
                + protocols.stream()
                        .mapToLong(one -> bytesOf(one.name()) + one.metadata().length)
                        .sum();
    }
}
