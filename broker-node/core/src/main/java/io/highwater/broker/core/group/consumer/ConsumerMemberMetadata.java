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

/// The metadata that a consumer group member has reported, such as its subscription.
///
/// @param topics the subscribed topic names, sorted and distinct
/// @param regex the subscribed regular expression; empty for none
/// @param assignor the requested server-side assignor; null for any
/// @param classic null unless the member uses the classic protocol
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
    /// The metadata of a member that has not reported anything yet.
    static final ConsumerMemberMetadata BLANK =
            new ConsumerMemberMetadata(null, null, "", "", List.of(), "", -1, null, null);

    /// Heap overhead in bytes of a name or protocol and its entry in the group's counts, excluding characters.
    private static final int NAME_BYTES = 100;

    /// Heap size in bytes of a list's reference to a topic name. The name itself is shared.
    static final int REFERENCE_BYTES = 4;

    /// The metadata that is specific to a classic-protocol member.
    ///
    /// @param protocols the supported protocols in the member's order of preference; at least one
    record Classic(int sessionTimeoutMs, List<JoinGroupRequest.JoinGroupRequestProtocol> protocols) {
        Stream<String> names() {
            return protocols.stream()
                    .map(JoinGroupRequest.JoinGroupRequestProtocol::name)
                    .distinct();
        }
    }

    /// Sorts, deduplicates and interns topic names, because most members subscribe to the same topics.
    static List<String> sorted(List<String> names) {
        return names.stream().sorted().distinct().map(String::intern).toList();
    }

    /// Creates the metadata of a classic-protocol member, whose client resolves regular expressions itself.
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

    /// Returns a copy with the heartbeat's changes applied. Null fields of the request mean unchanged.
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
