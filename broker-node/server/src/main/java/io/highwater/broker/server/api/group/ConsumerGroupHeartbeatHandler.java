package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.core.group.GroupEffect;
import io.highwater.broker.core.group.RequestContext;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.ClientPattern;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.Background;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles ConsumerGroupHeartbeat: a member joins, stays or leaves, and receives its assignment (KIP-848).
public final class ConsumerGroupHeartbeatHandler
        implements Handler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroupHeartbeatHandler.class);
    private static final Api<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> API =
            Api.of(ApiKey.CONSUMER_GROUP_HEARTBEAT, 0, 1, ConsumerGroupHeartbeatRequest::read);
    private static final long COMPLAINT_MS = 10_000;

    private final GroupCoordinatorService groups;
    private final Background background;
    private final RegexSearches searches;
    private volatile long nextComplaintMs = Long.MIN_VALUE;

    public ConsumerGroupHeartbeatHandler(GroupCoordinatorService groups, Background background) {
        this.groups = groups;
        this.background = background;
        this.searches = new RegexSearches(groups, background);
    }

    @Override
    public Api<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ConsumerGroupHeartbeatResponse> handle(Call call, ConsumerGroupHeartbeatRequest request) {
        if (!call.may(READ, GROUP, request.groupId())) {
            return refuse(call, ErrorCode.GROUP_AUTHORIZATION_FAILED, null);
        }
        List<String> topics = request.subscribedTopicNames();
        if (topics != null && !topics.stream().allMatch(topic -> call.may(DESCRIBE, TOPIC, topic))) {
            return refuse(call, ErrorCode.TOPIC_AUTHORIZATION_FAILED, null);
        }
        long version = groups.consumerGroups().version();
        String regex = request.subscribedTopicRegex();
        if (regex == null || regex.isEmpty()) {
            return ask(call, request, version);
        }
        return background
                .compute(call.shard(), () -> ClientPattern.flaw(regex))
                .thenCompose(flaw -> flaw.isEmpty()
                        ? ask(call, request, version)
                        : refuse(
                                call,
                                ErrorCode.INVALID_REGULAR_EXPRESSION,
                                "SubscribedTopicRegex `%.250s` is not a valid regular expression: %s."
                                        .formatted(regex, flaw.get())));
    }

    private CompletionStage<ConsumerGroupHeartbeatResponse> ask(
            Call call, ConsumerGroupHeartbeatRequest request, long version) {
        return groups.ask(
                        request.groupId(),
                        call.requester(),
                        (coordinator, context, nowMs) -> beat(call, request, version, coordinator, context, nowMs),
                        ConsumerGroupHeartbeatResponse.class,
                        error -> refusal(call, error, null))
                .thenApply(response -> paced(call, request.groupId(), response));
    }

    private List<GroupEffect> beat(
            Call call,
            ConsumerGroupHeartbeatRequest request,
            long version,
            GroupCoordinator coordinator,
            RequestContext context,
            long nowMs) {
        // Checked this late because a starting node has no features yet, and clients treat the error as fatal.
        Optional<String> obstacle = groups.consumerGroups().obstacle();
        if (obstacle.isPresent()) {
            complain(call, request.groupId(), obstacle.get(), nowMs);
            return List.of(new GroupEffect.Reply(
                    context.token(), refusal(call, ErrorCode.UNSUPPORTED_VERSION, obstacle.get())));
        }
        // Despite a failed search, a member may leave or subscribe to another expression.
        String named = request.subscribedTopicRegex();
        if (request.memberEpoch() >= 0
                && coordinator
                        .regexToResolve(request.groupId(), request.memberId(), nowMs)
                        .filter(regex -> named == null || named.equals(regex))
                        .filter(regex -> searches.takeFailure(request.groupId(), regex))
                        .isPresent()) {
            return List.of(new GroupEffect.Reply(
                    context.token(),
                    refusal(call, ErrorCode.INVALID_REGULAR_EXPRESSION, "SubscribedTopicRegex is too complex.")));
        }
        List<GroupEffect> effects = coordinator.onConsumerGroupHeartbeat(request, context, nowMs);
        coordinator
                .regexToResolve(request.groupId(), request.memberId(), nowMs)
                .ifPresent(regex -> searches.start(call, request.groupId(), regex, version));
        return effects;
    }

    /// Restores the normal heartbeat interval for all but the Java client. librdkafka uses the interval as the
    /// timeout of its next heartbeat, so the short interval of a waiting member would always time out on a slow
    /// network.
    private ConsumerGroupHeartbeatResponse paced(Call call, String groupId, ConsumerGroupHeartbeatResponse response) {
        return response.heartbeatIntervalMs() == 0
                        || call.connection().isJavaClient().get()
                ? response
                : response.heartbeatIntervalMs(groups.consumerGroups().heartbeatIntervalMs(groupId));
    }

    /// Logs a rate-limited warning, because clients do not show the error message.
    private void complain(Call call, String groupId, String reason, long nowMs) {
        if (nowMs >= nextComplaintMs) {
            nextComplaintMs = nowMs + COMPLAINT_MS;
            LOG.atWarn()
                    .addKeyValue("connection", call.connection().address().getHostAddress())
                    .addKeyValue("group", "%.250s".formatted(groupId))
                    .log("a consumer is refused: {}", reason);
        }
    }

    private static CompletionStage<ConsumerGroupHeartbeatResponse> refuse(
            Call call, ErrorCode error, @Nullable String message) {
        return CompletableFuture.completedFuture(refusal(call, error, message));
    }

    private static ConsumerGroupHeartbeatResponse refusal(Call call, ErrorCode error, @Nullable String message) {
        return new ConsumerGroupHeartbeatResponse().errorCode(call.code(error)).errorMessage(message);
    }
}
