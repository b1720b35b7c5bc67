package io.highwater.broker.server.api.share;

import io.highwater.broker.core.share.Acknowledgement;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ShareFetchRequest;
import io.highwater.broker.protocol.message.ShareFetchResponse;
import io.highwater.broker.protocol.message.ShareFetchResponse.ShareFetchableTopicResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Records;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.share.Acquisition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Handles ShareFetch: acknowledges records and acquires more. Whole batches go from the file to the socket, with a
/// list of the offsets in them that the consumer has acquired.
record ShareFetchHandler(Node node, ShareSessionCache sessions)
        implements Handler<ShareFetchRequest, ShareFetchResponse> {
    private static final Api<ShareFetchRequest, ShareFetchResponse> API =
            Api.of(ApiKey.SHARE_FETCH, 1, 2, ShareFetchRequest::read);

    @Override
    public Api<ShareFetchRequest, ShareFetchResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ShareFetchResponse> handle(Call call, ShareFetchRequest request) {
        var key = ShareSessionCache.Key.of(request.groupId(), request.memberId());
        ErrorCode refusal = sessions.check(call, key);
        if (refusal != ErrorCode.NONE || !isWellFormed(request)) {
            return CompletableFuture.completedFuture(
                    refused(call, refusal == ErrorCode.NONE ? ErrorCode.INVALID_REQUEST : refusal));
        }
        return request.shareSessionEpoch() == ShareSessionCache.OPEN
                ? sessions.open(call, key)
                        .map(session -> fetch(call, session, request))
                        .orElseGet(() -> noRoom(call, request))
                : sessions.resume(
                        key,
                        request.shareSessionEpoch(),
                        session -> fetch(call, session, request),
                        error -> refused(call, error));
    }

    /// Whether the request is valid: a new session has nothing to acknowledge, and a renewal must not fetch.
    private static boolean isWellFormed(ShareFetchRequest request) {
        if (request.isRenewAck()
                && IntStream.of(request.maxBytes(), request.minBytes(), request.maxRecords(), request.maxWaitMs())
                        .anyMatch(value -> value != 0)) {
            return false;
        }
        return request.shareSessionEpoch() != ShareSessionCache.OPEN
                || request.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(
                                partition -> partition.acknowledgementBatches().isEmpty());
    }

    private CompletionStage<ShareFetchResponse> fetch(Call call, ShareSession session, ShareFetchRequest request) {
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
        var forgotten = request.forgottenTopicsData().stream()
                .flatMap(topic -> topic.partitions().stream().map(index -> session.key(topic.topicId(), index)));
        var acknowledged = session.acknowledge(call, acknowledgements, request.isRenewAck());
        if (request.shareSessionEpoch() == ShareSessionCache.CLOSE) {
            return acknowledged.thenApply(errors -> respond(call, session, errors, Map.of()));
        }
        if (!session.update(acknowledgements.keySet(), forgotten)) {
            return noRoom(call, request);
        }
        int maxBytes = Math.min(node.fetchMaxBytes(), node.quotas().maxFetchBytes(call.client()));
        return new DelayedShareFetch(call, session, request, maxBytes)
                .start()
                .thenCombine(acknowledged, (found, errors) -> respond(call, session, errors, found))
                .thenCompose(response -> throttled(call, response));
    }

    /// Builds the response from the partitions in the request and those with records or an error.
    private ShareFetchResponse respond(
            Call call,
            ShareSession session,
            Map<SharePartitionKey, ErrorCode> acknowledged,
            Map<SharePartitionKey, Acquisition> found) {
        var leaders = new LeaderHints(node, call);
        var topics = new LinkedHashMap<Uuid, ShareFetchableTopicResponse>();
        Stream.concat(found.keySet().stream(), acknowledged.keySet().stream())
                .distinct()
                .forEach(key -> {
                    Acquisition acquisition = found.getOrDefault(key, Acquisition.NOTHING);
                    Records records =
                            acquisition.records().map(Records.class::cast).orElse(BufferRecords.EMPTY);
                    LeaderHints.Hint leader = leaders.after(acquisition.error(), key);
                    call.topicName(node.metadata(), key.topicId())
                            .ifPresent(topic -> node.traffic()
                                    .fetched(topic, records.sizeInBytes(), acquisition.error() != ErrorCode.NONE));
                    topics.computeIfAbsent(key.topicId(), id -> new ShareFetchableTopicResponse().topicId(id))
                            .partitions()
                            .add(new ShareFetchResponse.PartitionData()
                                    .partitionIndex(key.partition())
                                    .errorCode(call.code(acquisition.error()))
                                    .acknowledgeErrorCode(call.code(acknowledged.getOrDefault(key, ErrorCode.NONE)))
                                    .currentLeader(new ShareFetchResponse.LeaderIdAndEpoch()
                                            .leaderId(leader.leaderId())
                                            .leaderEpoch(leader.leaderEpoch()))
                                    .records(records)
                                    .acquiredRecords(acquisition.acquired()));
                });
        return new ShareFetchResponse()
                .acquisitionLockTimeoutMs(session.lockMs())
                .responses(List.copyOf(topics.values()))
                .nodeEndpoints(leaders.addresses()
                        .map(at -> new ShareFetchResponse.NodeEndpoint()
                                .nodeId(at.nodeId())
                                .host(at.host())
                                .port(at.port())
                                .rack(at.rack()))
                        .toList());
    }

    private CompletionStage<ShareFetchResponse> throttled(Call call, ShareFetchResponse response) {
        if (!node.quotas().areInForce()) {
            return CompletableFuture.completedFuture(response);
        }
        long bytes = response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(
                        partition -> Objects.requireNonNull(partition.records()).sizeInBytes())
                .sum();
        return node.quotas().acquired(call.client(), bytes).thenApply(response::throttleTimeMs);
    }

    /// Responds with `SHARE_SESSION_LIMIT_REACHED` after a delay, because the client retries without back-off.
    private static CompletionStage<ShareFetchResponse> noRoom(Call call, ShareFetchRequest request) {
        var response = new CompletableFuture<ShareFetchResponse>();
        call.shard()
                .schedule(
                        Math.clamp(request.maxWaitMs(), 0, DelayedShareFetch.MAX_WAIT_MS),
                        () -> response.complete(refused(call, ErrorCode.SHARE_SESSION_LIMIT_REACHED)));
        return response;
    }

    private static ShareFetchResponse refused(Call call, ErrorCode error) {
        return new ShareFetchResponse().errorCode(call.code(error));
    }
}
