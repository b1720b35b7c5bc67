package io.highwater.broker.server.api.offset;

import static io.highwater.broker.core.controller.security.AclOperation.DELETE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.DeleteRecordsRequest;
import io.highwater.broker.protocol.message.DeleteRecordsResponse;
import io.highwater.broker.protocol.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.highwater.broker.protocol.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.PartitionQueries;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.maintenance.CheckpointWriter;
import io.highwater.broker.server.runtime.partition.LeaderRole;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Background;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles DeleteRecords on the leader: advances the log start offset. Responds once the in-sync followers have
/// advanced theirs and the new offset is on the leader's disk, so that neither a leader change nor a crash brings the
/// records back.
public final class DeleteRecordsHandler implements Handler<DeleteRecordsRequest, DeleteRecordsResponse> {
    private static final Api<DeleteRecordsRequest, DeleteRecordsResponse> API =
            Api.of(ApiKey.DELETE_RECORDS, 0, 2, DeleteRecordsRequest::read);
    private static final long UNKNOWN = -1;

    private final Node node;
    private final Background background;
    private final CheckpointWriter checkpoints;

    public DeleteRecordsHandler(Node node, Background background, CheckpointWriter checkpoints) {
        this.node = node;
        this.background = background;
        this.checkpoints = checkpoints;
    }

    @Override
    public Api<DeleteRecordsRequest, DeleteRecordsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DeleteRecordsResponse> handle(Call call, DeleteRecordsRequest request) {
        var questions = new PartitionQueries<Long>();
        request.topics().forEach(topic -> {
            questions.topic(topic.name());
            topic.partitions().forEach(asked -> questions.ask(asked.partitionIndex(), asked.offset()));
        });
        return questions
                .laterAnswers(
                        call,
                        node,
                        (id, before) -> delete(call, id, before, request.timeoutMs()),
                        (name, answers) ->
                                new DeleteRecordsTopicResult().name(name).partitions(answers))
                .thenCompose(topics -> background.submit(call.shard(), () -> {
                    checkpoints.write();
                    topics.forEach(topic -> topic.partitions().forEach(answer -> confirm(call, topic.name(), answer)));
                    return new DeleteRecordsResponse().topics(topics);
                }));
    }

    /// Returns a storage error if the new log start offset was not checkpointed: a crash would revert it.
    private void confirm(Call call, String topic, DeleteRecordsPartitionResult answer) {
        var id = new TopicPartition(topic, answer.partitionIndex());
        if (answer.lowWatermark() > checkpoints.logStartOffset(id)) {
            answer.errorCode(call.code(ErrorCode.KAFKA_STORAGE_ERROR)).lowWatermark(UNKNOWN);
        }
    }

    private CompletionStage<DeleteRecordsPartitionResult> delete(
            Call call, TopicPartition id, long before, int timeoutMs) {
        if (!call.may(DELETE, TOPIC, id.topic())) {
            return refusal(call, id, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
        Partition partition = node.partitions().find(id);
        if (partition == null) {
            return refusal(call, id, node.metadata().missing(id));
        }
        if (node.metadata().isInternal(id.topic())) {
            return refusal(call, id, ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        Optional<LeaderRole> leading = partition.leading();
        if (leading.isEmpty()) {
            return refusal(
                    call, id, partition.isOffline() ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        ErrorCode error = partition.maintenance().deleteRecords(before);
        if (error != ErrorCode.NONE) {
            return refusal(call, id, error);
        }
        long start = partition.logStartOffset();
        return leading.get().startReplicated(timeoutMs).thenApply(outcome -> answer(call, id, outcome, start));
    }

    private static CompletionStage<DeleteRecordsPartitionResult> refusal(
            Call call, TopicPartition id, ErrorCode error) {
        return CompletableFuture.completedFuture(answer(call, id, error, UNKNOWN));
    }

    private static DeleteRecordsPartitionResult answer(Call call, TopicPartition id, ErrorCode error, long start) {
        return new DeleteRecordsPartitionResult()
                .partitionIndex(id.partition())
                .errorCode(call.code(error))
                .lowWatermark(error == ErrorCode.NONE ? start : UNKNOWN);
    }
}
