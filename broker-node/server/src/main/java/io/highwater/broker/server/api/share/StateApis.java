package io.highwater.broker.server.api.share;

import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.core.share.state.StateBatch;
import io.highwater.broker.core.share.state.StateRequest;
import io.highwater.broker.core.share.state.StateResult;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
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
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.share.ShareStatePersister;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Handlers of the share state APIs, which other nodes send to this node's share coordinators. All require the cluster
/// action permission.
record StateApis(ShareStatePersister states) {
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
                        this::initialize),
                new Answering<>(
                        Api.of(ApiKey.READ_SHARE_GROUP_STATE, 0, 0, ReadShareGroupStateRequest::read), this::read),
                new Answering<>(
                        Api.of(ApiKey.WRITE_SHARE_GROUP_STATE, 0, 1, WriteShareGroupStateRequest::read), this::write),
                new Answering<>(
                        Api.of(ApiKey.DELETE_SHARE_GROUP_STATE, 0, 0, DeleteShareGroupStateRequest::read),
                        this::delete),
                new Answering<>(
                        Api.of(ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, 0, 1, ReadShareGroupStateSummaryRequest::read),
                        this::summarize));
    }

    private CompletionStage<InitializeShareGroupStateResponse> initialize(
            Call call, InitializeShareGroupStateRequest request) {
        var response = new InitializeShareGroupStateResponse();
        var questions = new Questions(call, request.groupId());
        for (var topic : request.topics()) {
            var results = new InitializeStateResult().topicId(topic.topicId());
            response.results().add(results);
            for (var asked : topic.partitions()) {
                var answer = new InitializeShareGroupStateResponse.PartitionResult().partition(asked.partition());
                results.partitions().add(answer);
                var question = new StateRequest.Initialize(asked.stateEpoch(), asked.startOffset());
                questions.ask(
                        topic.topicId(),
                        asked.partition(),
                        question,
                        (code, message, _) -> answer.errorCode(code).errorMessage(message));
            }
        }
        return questions.whenAnswered(response);
    }

    private CompletionStage<ReadShareGroupStateResponse> read(Call call, ReadShareGroupStateRequest request) {
        var response = new ReadShareGroupStateResponse();
        var questions = new Questions(call, request.groupId());
        for (var topic : request.topics()) {
            var results = new ReadStateResult().topicId(topic.topicId());
            response.results().add(results);
            for (var asked : topic.partitions()) {
                var answer = new ReadShareGroupStateResponse.PartitionResult().partition(asked.partition());
                results.partitions().add(answer);
                var question = new StateRequest.Read(asked.leaderEpoch());
                questions.ask(
                        topic.topicId(),
                        asked.partition(),
                        question,
                        (code, message, state) ->
                                fill(answer, state).errorCode(code).errorMessage(message));
            }
        }
        return questions.whenAnswered(response);
    }

    private CompletionStage<WriteShareGroupStateResponse> write(Call call, WriteShareGroupStateRequest request) {
        var response = new WriteShareGroupStateResponse();
        var questions = new Questions(call, request.groupId());
        for (var topic : request.topics()) {
            var results = new WriteStateResult().topicId(topic.topicId());
            response.results().add(results);
            for (var asked : topic.partitions()) {
                var answer = new WriteShareGroupStateResponse.PartitionResult().partition(asked.partition());
                results.partitions().add(answer);
                var question = new StateRequest.Write(change(asked));
                questions.ask(
                        topic.topicId(),
                        asked.partition(),
                        question,
                        (code, message, _) -> answer.errorCode(code).errorMessage(message));
            }
        }
        return questions.whenAnswered(response);
    }

    private CompletionStage<DeleteShareGroupStateResponse> delete(Call call, DeleteShareGroupStateRequest request) {
        var response = new DeleteShareGroupStateResponse();
        var questions = new Questions(call, request.groupId());
        for (var topic : request.topics()) {
            var results = new DeleteStateResult().topicId(topic.topicId());
            response.results().add(results);
            for (var asked : topic.partitions()) {
                var answer = new DeleteShareGroupStateResponse.PartitionResult().partition(asked.partition());
                results.partitions().add(answer);
                var question = new StateRequest.Delete();
                questions.ask(
                        topic.topicId(),
                        asked.partition(),
                        question,
                        (code, message, _) -> answer.errorCode(code).errorMessage(message));
            }
        }
        return questions.whenAnswered(response);
    }

    private CompletionStage<ReadShareGroupStateSummaryResponse> summarize(
            Call call, ReadShareGroupStateSummaryRequest request) {
        var response = new ReadShareGroupStateSummaryResponse();
        var questions = new Questions(call, request.groupId());
        for (var topic : request.topics()) {
            var results = new ReadStateSummaryResult().topicId(topic.topicId());
            response.results().add(results);
            for (var asked : topic.partitions()) {
                var answer = new ReadShareGroupStateSummaryResponse.PartitionResult().partition(asked.partition());
                results.partitions().add(answer);
                var question = new StateRequest.Summarize();
                questions.ask(
                        topic.topicId(),
                        asked.partition(),
                        question,
                        (code, message, state) ->
                                fill(answer, state).errorCode(code).errorMessage(message));
            }
        }
        return questions.whenAnswered(response);
    }

    private static ShareState change(WriteShareGroupStateRequest.PartitionData asked) {
        var batches = asked.stateBatches().stream()
                .map(one ->
                        new StateBatch(one.firstOffset(), one.lastOffset(), one.deliveryState(), one.deliveryCount()))
                .toList();
        return new ShareState(
                asked.stateEpoch(), asked.leaderEpoch(), asked.startOffset(), asked.deliveryCompleteCount(), batches);
    }

    private static ReadShareGroupStateResponse.PartitionResult fill(
            ReadShareGroupStateResponse.PartitionResult answer, ShareState state) {
        var batches = Entries.lazily(
                state.batches(),
                one -> new ReadShareGroupStateResponse.StateBatch()
                        .firstOffset(one.firstOffset())
                        .lastOffset(one.lastOffset())
                        .deliveryState(one.state())
                        .deliveryCount(one.deliveryCount()));
        return answer.stateEpoch(state.stateEpoch())
                .startOffset(state.startOffset())
                .stateBatches(batches);
    }

    private static ReadShareGroupStateSummaryResponse.PartitionResult fill(
            ReadShareGroupStateSummaryResponse.PartitionResult answer, ShareState state) {
        return answer.stateEpoch(state.stateEpoch())
                .leaderEpoch(Math.max(0, state.leaderEpoch()))
                .startOffset(state.startOffset())
                .deliveryCompleteCount(state.finishedCount());
    }

    /// Writes the result for one partition into the response.
    private interface Outcome {
        void write(short errorCode, @Nullable String errorMessage, ShareState state);
    }

    /// The per-partition operations of one request.
    private final class Questions {
        private static final StateResult DENIED = new StateResult(
                ErrorCode.CLUSTER_AUTHORIZATION_FAILED, new ShareState(0, 0, 0, ShareState.UNKNOWN, List.of()));

        private final Call call;
        private final String groupId;
        private final boolean isAllowed;
        private final List<CompletionStage<Void>> asked = new ArrayList<>();

        Questions(Call call, String groupId) {
            this.call = call;
            this.groupId = groupId;
            this.isAllowed = call.rights().allow(AclOperation.CLUSTER_ACTION);
        }

        void ask(Uuid topicId, int partition, StateRequest request, Outcome outcome) {
            // Account for the group id, which each partition's record repeats.
            call.scale().accept(2L * groupId.length());
            CompletionStage<StateResult> answer = isAllowed
                    ? states.askHere(new SharePartitionKey(groupId, topicId, partition), request)
                    : CompletableFuture.completedFuture(DENIED);
            asked.add(answer.thenAccept(result ->
                    outcome.write(call.code(result.error()), ShareApis.message(result.error()), result.state())));
        }

        <R> CompletionStage<R> whenAnswered(R response) {
            return ScatterGather.allOf(call.shard(), asked).thenApply(_ -> response);
        }
    }
}
