package io.highwater.broker.server.api.share;

import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.core.share.state.StateBatch;
import io.highwater.broker.core.share.state.StateRequest;
import io.highwater.broker.core.share.state.StateResult;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DeleteShareGroupStateRequest;
import io.highwater.broker.protocol.message.DeleteShareGroupStateResponse;
import io.highwater.broker.protocol.message.DeleteShareGroupStateResponse.DeleteStateResult;
import io.highwater.broker.protocol.message.InitializeShareGroupStateRequest;
import io.highwater.broker.protocol.message.InitializeShareGroupStateResponse;
import io.highwater.broker.protocol.message.InitializeShareGroupStateResponse.InitializeStateResult;
import io.highwater.broker.protocol.message.ReadShareGroupStateRequest;
import io.highwater.broker.protocol.message.ReadShareGroupStateResponse;
import io.highwater.broker.protocol.message.ReadShareGroupStateResponse.ReadStateResult;
import io.highwater.broker.protocol.message.ReadShareGroupStateSummaryRequest;
import io.highwater.broker.protocol.message.ReadShareGroupStateSummaryResponse;
import io.highwater.broker.protocol.message.ReadShareGroupStateSummaryResponse.ReadStateSummaryResult;
import io.highwater.broker.protocol.message.WriteShareGroupStateRequest;
import io.highwater.broker.protocol.message.WriteShareGroupStateResponse;
import io.highwater.broker.protocol.message.WriteShareGroupStateResponse.WriteStateResult;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.shard.Gather;
import io.highwater.broker.server.runtime.share.ShareStates;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/// What other nodes ask the share coordinators of this one. All of it needs the right to act as a node.
record StateApis(ShareStates states) {
    private static final StateResult DENIED = new StateResult(
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED, new ShareState(0, 0, 0, ShareState.UNKNOWN, List.of()));

    private record Answering<Q extends Message, R extends Message>(
            Api<Q, R> api, BiFunction<Call, Q, CompletionStage<R>> answer) implements Handler<Q, R> {
        @Override
        public CompletionStage<R> handle(Call call, Q request) {
            return answer.apply(call, request);
        }
    }

    List<Handler<?, ?>> handlers() {
        return List.of(
                new Answering<>(
                        Api.of(ApiKey.INITIALIZE_SHARE_GROUP_STATE, 0, 0, InitializeShareGroupStateRequest::read),
                        this::initializeAll),
                new Answering<>(
                        Api.of(ApiKey.READ_SHARE_GROUP_STATE, 0, 0, ReadShareGroupStateRequest::read), this::readAll),
                new Answering<>(
                        Api.of(ApiKey.WRITE_SHARE_GROUP_STATE, 0, 1, WriteShareGroupStateRequest::read),
                        this::writeAll),
                new Answering<>(
                        Api.of(ApiKey.DELETE_SHARE_GROUP_STATE, 0, 0, DeleteShareGroupStateRequest::read),
                        this::deleteAll),
                new Answering<>(
                        Api.of(ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, 0, 1, ReadShareGroupStateSummaryRequest::read),
                        this::summarizeAll));
    }

    private CompletionStage<InitializeShareGroupStateResponse> initializeAll(
            Call call, InitializeShareGroupStateRequest request) {
        return each(
                        call,
                        request.topics(),
                        topic -> each(
                                        call,
                                        topic.partitions(),
                                        one -> initialize(
                                                call,
                                                new SharePartitionKey(
                                                        request.groupId(), topic.topicId(), one.partition()),
                                                one))
                                .thenApply(new InitializeStateResult().topicId(topic.topicId())::partitions))
                .thenApply(new InitializeShareGroupStateResponse()::results);
    }

    private CompletionStage<InitializeShareGroupStateResponse.PartitionResult> initialize(
            Call call, SharePartitionKey key, InitializeShareGroupStateRequest.PartitionData asked) {
        return ask(call, key, new StateRequest.Initialize(asked.stateEpoch(), asked.startOffset()))
                .thenApply(result -> new InitializeShareGroupStateResponse.PartitionResult()
                        .partition(key.partition())
                        .errorCode(call.code(result.error()))
                        .errorMessage(ShareApis.message(result.error())));
    }

    private CompletionStage<ReadShareGroupStateResponse> readAll(Call call, ReadShareGroupStateRequest request) {
        return each(
                        call,
                        request.topics(),
                        topic -> each(
                                        call,
                                        topic.partitions(),
                                        one -> read(
                                                call,
                                                new SharePartitionKey(
                                                        request.groupId(), topic.topicId(), one.partition()),
                                                one))
                                .thenApply(new ReadStateResult().topicId(topic.topicId())::partitions))
                .thenApply(new ReadShareGroupStateResponse()::results);
    }

    private CompletionStage<ReadShareGroupStateResponse.PartitionResult> read(
            Call call, SharePartitionKey key, ReadShareGroupStateRequest.PartitionData asked) {
        return ask(call, key, new StateRequest.Read(asked.leaderEpoch()))
                .thenApply(result -> new ReadShareGroupStateResponse.PartitionResult()
                        .partition(key.partition())
                        .errorCode(call.code(result.error()))
                        .errorMessage(ShareApis.message(result.error()))
                        .stateEpoch(result.state().stateEpoch())
                        .startOffset(result.state().startOffset())
                        .stateBatches(Entries.lazily(
                                result.state().batches(),
                                batch -> new ReadShareGroupStateResponse.StateBatch()
                                        .firstOffset(batch.firstOffset())
                                        .lastOffset(batch.lastOffset())
                                        .deliveryState(batch.state())
                                        .deliveryCount(batch.deliveryCount()))));
    }

    private CompletionStage<WriteShareGroupStateResponse> writeAll(Call call, WriteShareGroupStateRequest request) {
        return each(
                        call,
                        request.topics(),
                        topic -> each(
                                        call,
                                        topic.partitions(),
                                        one -> write(
                                                call,
                                                new SharePartitionKey(
                                                        request.groupId(), topic.topicId(), one.partition()),
                                                one))
                                .thenApply(new WriteStateResult().topicId(topic.topicId())::partitions))
                .thenApply(new WriteShareGroupStateResponse()::results);
    }

    private CompletionStage<WriteShareGroupStateResponse.PartitionResult> write(
            Call call, SharePartitionKey key, WriteShareGroupStateRequest.PartitionData asked) {
        var batches = asked.stateBatches().stream()
                .map(one ->
                        new StateBatch(one.firstOffset(), one.lastOffset(), one.deliveryState(), one.deliveryCount()))
                .toList();
        var change = new ShareState(
                asked.stateEpoch(), asked.leaderEpoch(), asked.startOffset(), asked.deliveryCompleteCount(), batches);
        return ask(call, key, new StateRequest.Write(change))
                .thenApply(result -> new WriteShareGroupStateResponse.PartitionResult()
                        .partition(key.partition())
                        .errorCode(call.code(result.error()))
                        .errorMessage(ShareApis.message(result.error())));
    }

    private CompletionStage<DeleteShareGroupStateResponse> deleteAll(Call call, DeleteShareGroupStateRequest request) {
        return each(
                        call,
                        request.topics(),
                        topic -> each(
                                        call,
                                        topic.partitions(),
                                        one -> delete(
                                                call,
                                                new SharePartitionKey(
                                                        request.groupId(), topic.topicId(), one.partition())))
                                .thenApply(new DeleteStateResult().topicId(topic.topicId())::partitions))
                .thenApply(new DeleteShareGroupStateResponse()::results);
    }

    private CompletionStage<DeleteShareGroupStateResponse.PartitionResult> delete(Call call, SharePartitionKey key) {
        return ask(call, key, new StateRequest.Delete())
                .thenApply(result -> new DeleteShareGroupStateResponse.PartitionResult()
                        .partition(key.partition())
                        .errorCode(call.code(result.error()))
                        .errorMessage(ShareApis.message(result.error())));
    }

    private CompletionStage<ReadShareGroupStateSummaryResponse> summarizeAll(
            Call call, ReadShareGroupStateSummaryRequest request) {
        return each(
                        call,
                        request.topics(),
                        topic -> each(
                                        call,
                                        topic.partitions(),
                                        one -> summarize(
                                                call,
                                                new SharePartitionKey(
                                                        request.groupId(), topic.topicId(), one.partition())))
                                .thenApply(new ReadStateSummaryResult().topicId(topic.topicId())::partitions))
                .thenApply(new ReadShareGroupStateSummaryResponse()::results);
    }

    private CompletionStage<ReadShareGroupStateSummaryResponse.PartitionResult> summarize(
            Call call, SharePartitionKey key) {
        return ask(call, key, new StateRequest.Summarize())
                .thenApply(result -> new ReadShareGroupStateSummaryResponse.PartitionResult()
                        .partition(key.partition())
                        .errorCode(call.code(result.error()))
                        .errorMessage(ShareApis.message(result.error()))
                        .stateEpoch(result.state().stateEpoch())
                        .leaderEpoch(Math.max(0, result.state().leaderEpoch()))
                        .startOffset(result.state().startOffset())
                        .deliveryCompleteCount(result.state().finishedCount()));
    }

    private CompletionStage<StateResult> ask(Call call, SharePartitionKey key, StateRequest request) {
        return call.rights().allow(AclOperation.CLUSTER_ACTION)
                ? states.askHere(key, request)
                : CompletableFuture.completedFuture(DENIED);
    }

    private static <P, T> CompletionStage<List<T>> each(
            Call call, List<P> parts, Function<P, CompletionStage<T>> answer) {
        return Gather.gather(call.shard(), parts, _ -> call.shard(), answer);
    }
}
