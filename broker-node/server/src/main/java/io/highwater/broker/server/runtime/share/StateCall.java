package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.core.share.state.StateBatch;
import io.highwater.broker.core.share.state.StateRequest;
import io.highwater.broker.core.share.state.StateResult;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DeleteShareGroupStateRequest;
import io.highwater.broker.protocol.message.DeleteShareGroupStateResponse;
import io.highwater.broker.protocol.message.InitializeShareGroupStateRequest;
import io.highwater.broker.protocol.message.InitializeShareGroupStateResponse;
import io.highwater.broker.protocol.message.ReadShareGroupStateRequest;
import io.highwater.broker.protocol.message.ReadShareGroupStateResponse;
import io.highwater.broker.protocol.message.ReadShareGroupStateSummaryRequest;
import io.highwater.broker.protocol.message.ReadShareGroupStateSummaryResponse;
import io.highwater.broker.protocol.message.WriteShareGroupStateRequest;
import io.highwater.broker.protocol.message.WriteShareGroupStateResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/// Sends one [StateRequest] to another node, using Apache Kafka's share state APIs.
record StateCall(Peers peers, Shard home, Peer coordinator, SharePartitionKey key) {
    private static final int TIMEOUT_MS = 3_000;

    CompletionStage<StateResult> send(StateRequest request) {
        return switch (request) {
            case StateRequest.Initialize(int stateEpoch, long startOffset) -> initialize(stateEpoch, startOffset);
            case StateRequest.Read(int leaderEpoch) -> read(leaderEpoch);
            case StateRequest.Write(var change) -> write(change);
            case StateRequest.Delete() -> delete();
            case StateRequest.Summarize() -> summarize();
        };
    }

    private CompletionStage<StateResult> initialize(int stateEpoch, long startOffset) {
        var partition = new InitializeShareGroupStateRequest.PartitionData()
                .partition(key.partition())
                .stateEpoch(stateEpoch)
                .startOffset(startOffset);
        var topic = new InitializeShareGroupStateRequest.InitializeStateData()
                .topicId(key.topicId())
                .partitions(List.of(partition));
        var request =
                new InitializeShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
        return ask(
                        ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                        InitializeShareGroupStateRequest.HIGHEST_VERSION,
                        request,
                        InitializeShareGroupStateResponse::read)
                .thenApply(
                        response -> response.results().getFirst().partitions().getFirst())
                .thenApply(answer -> StateResult.of(ErrorCode.of(answer.errorCode())));
    }

    private CompletionStage<StateResult> read(int leaderEpoch) {
        var partition = new ReadShareGroupStateRequest.PartitionData()
                .partition(key.partition())
                .leaderEpoch(leaderEpoch);
        var topic = new ReadShareGroupStateRequest.ReadStateData()
                .topicId(key.topicId())
                .partitions(List.of(partition));
        var request = new ReadShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
        return ask(
                        ApiKey.READ_SHARE_GROUP_STATE,
                        ReadShareGroupStateRequest.HIGHEST_VERSION,
                        request,
                        ReadShareGroupStateResponse::read)
                .thenApply(
                        response -> response.results().getFirst().partitions().getFirst())
                .thenApply(answer -> {
                    var batches = answer.stateBatches().stream()
                            .map(one -> new StateBatch(
                                    one.firstOffset(), one.lastOffset(), one.deliveryState(), one.deliveryCount()))
                            .toList();
                    return new StateResult(
                            ErrorCode.of(answer.errorCode()),
                            new ShareState(
                                    answer.stateEpoch(),
                                    leaderEpoch,
                                    answer.startOffset(),
                                    ShareState.UNKNOWN,
                                    batches));
                });
    }

    private CompletionStage<StateResult> write(ShareState change) {
        var partition = new WriteShareGroupStateRequest.PartitionData()
                .partition(key.partition())
                .stateEpoch(change.stateEpoch())
                .leaderEpoch(change.leaderEpoch())
                .startOffset(change.startOffset())
                .deliveryCompleteCount(change.finishedCount())
                .stateBatches(change.batches().stream()
                        .map(one -> new WriteShareGroupStateRequest.StateBatch()
                                .firstOffset(one.firstOffset())
                                .lastOffset(one.lastOffset())
                                .deliveryState(one.state())
                                .deliveryCount(one.deliveryCount()))
                        .toList());
        var topic = new WriteShareGroupStateRequest.WriteStateData()
                .topicId(key.topicId())
                .partitions(List.of(partition));
        var request = new WriteShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
        return ask(
                        ApiKey.WRITE_SHARE_GROUP_STATE,
                        WriteShareGroupStateRequest.HIGHEST_VERSION,
                        request,
                        WriteShareGroupStateResponse::read)
                .thenApply(
                        response -> response.results().getFirst().partitions().getFirst())
                .thenApply(answer -> StateResult.of(ErrorCode.of(answer.errorCode())));
    }

    private CompletionStage<StateResult> delete() {
        var partition = new DeleteShareGroupStateRequest.PartitionData().partition(key.partition());
        var topic = new DeleteShareGroupStateRequest.DeleteStateData()
                .topicId(key.topicId())
                .partitions(List.of(partition));
        var request = new DeleteShareGroupStateRequest().groupId(key.groupId()).topics(List.of(topic));
        return ask(
                        ApiKey.DELETE_SHARE_GROUP_STATE,
                        DeleteShareGroupStateRequest.HIGHEST_VERSION,
                        request,
                        DeleteShareGroupStateResponse::read)
                .thenApply(
                        response -> response.results().getFirst().partitions().getFirst())
                .thenApply(answer -> StateResult.of(ErrorCode.of(answer.errorCode())));
    }

    private CompletionStage<StateResult> summarize() {
        var partition = new ReadShareGroupStateSummaryRequest.PartitionData().partition(key.partition());
        var topic = new ReadShareGroupStateSummaryRequest.ReadStateSummaryData()
                .topicId(key.topicId())
                .partitions(List.of(partition));
        var request =
                new ReadShareGroupStateSummaryRequest().groupId(key.groupId()).topics(List.of(topic));
        return ask(
                        ApiKey.READ_SHARE_GROUP_STATE_SUMMARY,
                        ReadShareGroupStateSummaryRequest.HIGHEST_VERSION,
                        request,
                        ReadShareGroupStateSummaryResponse::read)
                .thenApply(
                        response -> response.results().getFirst().partitions().getFirst())
                .thenApply(answer -> new StateResult(
                        ErrorCode.of(answer.errorCode()),
                        new ShareState(
                                answer.stateEpoch(),
                                answer.leaderEpoch(),
                                answer.startOffset(),
                                answer.deliveryCompleteCount(),
                                List.of())));
    }

    private <R extends Message> CompletionStage<R> ask(
            ApiKey api, short version, Message request, BiFunction<MessageReader, Short, R> reader) {
        return peers.ask(home, coordinator, new PeerRequest<>(api, version, request, reader, TIMEOUT_MS));
    }
}
