package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.membership.MemberMetadata;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The metadata that a share group member has reported.
///
/// @param topics the subscribed topic names, sorted and distinct
record Subscription(@Nullable String rackId, String clientId, String clientHost, List<String> topics)
        implements MemberMetadata {
    /// The subscription of a member that has not reported anything yet.
    static final Subscription BLANK = new Subscription(null, "", "", List.of());

    /// Heap overhead of a `String` in bytes, excluding its characters.
    private static final int TEXT_BYTES = 60;

    Subscription {
        topics = topics.stream().sorted().distinct().toList();
    }

    /// Returns a copy with the heartbeat's changes applied. Null fields of the request mean unchanged.
    Subscription updated(ShareGroupHeartbeatRequest request, Caller caller) {
        return new Subscription(
                request.rackId() == null ? rackId : request.rackId(),
                caller.clientId(),
                caller.clientHost(),
                Objects.requireNonNullElse(request.subscribedTopicNames(), topics));
    }

    @Override
    public @Nullable String instanceId() {
        return null;
    }

    /// Returns 0, because a share consumer never has to revoke partitions.
    @Override
    public int rebalanceTimeoutMs() {
        return 0;
    }

    @Override
    public long bytes() {
        return Stream.concat(Stream.of(rackId, clientId), topics.stream())
                .filter(Objects::nonNull)
                .mapToLong(text -> TEXT_BYTES + 2L * text.length())
                .sum();
    }
}
