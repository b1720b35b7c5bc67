package io.highwater.broker.server.api.offset;

import static io.highwater.broker.core.controller.security.AclOperation.CLUSTER_ACTION;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.log.epoch.EpochEnd;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.OffsetForLeaderEpochRequest;
import io.highwater.broker.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.highwater.broker.protocol.message.OffsetForLeaderEpochResponse;
import io.highwater.broker.protocol.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.highwater.broker.protocol.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.PartitionQueries;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Partition;
import java.util.concurrent.CompletionStage;

/// Handles OffsetForLeaderEpoch: returns an epoch's end offset, with which clients detect truncation (KIP-320).
public final class OffsetForLeaderEpochHandler
        implements Handler<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> {
    private static final Api<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> API =
            Api.of(ApiKey.OFFSET_FOR_LEADER_EPOCH, 2, 4, OffsetForLeaderEpochRequest::read);

    private final Node node;

    public OffsetForLeaderEpochHandler(Node node) {
        this.node = node;
    }

    @Override
    public Api<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<OffsetForLeaderEpochResponse> handle(Call call, OffsetForLeaderEpochRequest request) {
        var questions = new PartitionQueries<OffsetForLeaderPartition>();
        request.topics().forEach(topic -> {
            questions.topic(topic.topic());
            topic.partitions().forEach(asked -> questions.ask(asked.partition(), asked));
        });
        return questions
                .answers(
                        call,
                        node,
                        (id, asked) -> find(call, id, asked),
                        (name, answers) ->
                                new OffsetForLeaderTopicResult().topic(name).partitions(answers))
                .thenApply(topics -> new OffsetForLeaderEpochResponse().topics(topics));
    }

    private EpochEndOffset find(Call call, TopicPartition id, OffsetForLeaderPartition asked) {
        var answer = new EpochEndOffset().partition(id.partition());
        if (!call.rights().has(CLUSTER_ACTION) && !call.may(DESCRIBE, TOPIC, id.topic())) {
            return answer.errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        }
        Partition partition = node.partitions().find(id);
        if (partition == null) {
            return answer.errorCode(call.code(node.metadata().missing(id)));
        }
        ErrorCode error = partition.reader().checkLeader(asked.currentLeaderEpoch());
        if (error != ErrorCode.NONE) {
            return answer.errorCode(call.code(error));
        }
        EpochEnd end = partition.reader().endOffsetFor(asked.leaderEpoch());
        return answer.leaderEpoch(end.epoch()).endOffset(end.endOffset());
    }
}
