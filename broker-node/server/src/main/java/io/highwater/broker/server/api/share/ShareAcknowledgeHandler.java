package io.highwater.broker.server.api.share;

import io.highwater.broker.core.share.Acknowledgement;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ShareAcknowledgeRequest;
import io.highwater.broker.protocol.message.ShareAcknowledgeResponse;
import io.highwater.broker.protocol.message.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles ShareAcknowledge: accepts, releases, rejects or renews records without fetching more.
record ShareAcknowledgeHandler(Node node, ShareSessionCache sessions)
        implements Handler<ShareAcknowledgeRequest, ShareAcknowledgeResponse> {
    private static final Api<ShareAcknowledgeRequest, ShareAcknowledgeResponse> API =
            Api.of(ApiKey.SHARE_ACKNOWLEDGE, 1, 2, ShareAcknowledgeRequest::read);

    @Override
    public Api<ShareAcknowledgeRequest, ShareAcknowledgeResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ShareAcknowledgeResponse> handle(Call call, ShareAcknowledgeRequest request) {
        Function<ErrorCode, ShareAcknowledgeResponse> refused =
                error -> new ShareAcknowledgeResponse().errorCode(call.code(error));
        var key = ShareSessionCache.Key.of(request.groupId(), request.memberId());
        ErrorCode refusal = sessions.check(call, key);
        if (refusal != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(refused.apply(refusal));
        }
        return request.shareSessionEpoch() == ShareSessionCache.OPEN
                ? CompletableFuture.completedFuture(refused.apply(ErrorCode.INVALID_SHARE_SESSION_EPOCH))
                : sessions.resume(
                        key, request.shareSessionEpoch(), session -> acknowledge(call, session, request), refused);
    }

    private CompletionStage<ShareAcknowledgeResponse> acknowledge(
            Call call, ShareSession session, ShareAcknowledgeRequest request) {
        var acknowledgements = new LinkedHashMap<SharePartitionKey, List<Acknowledgement>>();
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                var list = acknowledgements.computeIfAbsent(
                        session.key(topic.topicId(), partition.partitionIndex()), _ -> new ArrayList<>());
                partition
                        .acknowledgementBatches()
                        .forEach(one -> list.add(
                                new Acknowledgement(one.firstOffset(), one.lastOffset(), one.acknowledgeTypes())));
            }
        }
        return session.acknowledge(call, acknowledgements, request.isRenewAck())
                .thenApply(errors -> respond(call, session, errors));
    }

    private ShareAcknowledgeResponse respond(
            Call call, ShareSession session, Map<SharePartitionKey, ErrorCode> errors) {
        var leaders = new LeaderHints(node, call);
        var topics = new LinkedHashMap<Uuid, ShareAcknowledgeTopicResponse>();
        errors.forEach((key, error) -> {
            LeaderHints.Hint leader = leaders.after(error, key);
            topics.computeIfAbsent(key.topicId(), id -> new ShareAcknowledgeTopicResponse().topicId(id))
                    .partitions()
                    .add(new ShareAcknowledgeResponse.PartitionData()
                            .partitionIndex(key.partition())
                            .errorCode(call.code(error))
                            .currentLeader(new ShareAcknowledgeResponse.LeaderIdAndEpoch()
                                    .leaderId(leader.leaderId())
                                    .leaderEpoch(leader.leaderEpoch())));
        });
        return new ShareAcknowledgeResponse()
                .acquisitionLockTimeoutMs(session.lockMs())
                .responses(List.copyOf(topics.values()))
                .nodeEndpoints(leaders.addresses()
                        .map(at -> new ShareAcknowledgeResponse.NodeEndpoint()
                                .nodeId(at.nodeId())
                                .host(at.host())
                                .port(at.port())
                                .rack(at.rack()))
                        .toList());
    }
}
