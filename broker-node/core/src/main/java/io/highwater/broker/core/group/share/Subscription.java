package io.highwater.broker.core.group.share;

import io.highwater.broker.core.group.membership.MemberMetadata;
import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a share consumer has said about itself.
///
/// @param topics sorted and each once
record Subscription(@Nullable String rackId, String clientId, String clientHost, List<String> topics)
        implements MemberMetadata {
    /// Of a member that has said nothing yet.
    static final Subscription BLANK = new Subscription(null, "", "", List.of());

    /// What a text takes on the heap without its characters.
    private static final int TEXT_BYTES = 60;

    Subscription {
        topics = topics.stream().sorted().distinct().toList();
    }

    /// With what a heartbeat changes. A field that is null has not changed.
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

    /// A share consumer is never asked to give something up.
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
