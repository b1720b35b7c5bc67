package io.highwater.broker.server.api.cluster;

import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.log.producer.ProducerState;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.DescribeProducersRequest;
import io.highwater.broker.protocol.message.DescribeProducersResponse;
import io.highwater.broker.protocol.message.DescribeProducersResponse.PartitionResponse;
import io.highwater.broker.protocol.message.DescribeProducersResponse.TopicResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.PartitionQueries;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Partition;
import java.util.HashSet;
import java.util.concurrent.CompletionStage;

/// Handles DescribeProducers: returns a partition's idempotent producers and their open transactions (KIP-664).
public final class DescribeProducersHandler implements Handler<DescribeProducersRequest, DescribeProducersResponse> {
    private static final Api<DescribeProducersRequest, DescribeProducersResponse> API =
            Api.of(ApiKey.DESCRIBE_PRODUCERS, 0, 0, DescribeProducersRequest::read);

    /// Estimated memory of one producer in the response, in bytes.
    private static final int PRODUCER_BYTES = 100;

    private final Node node;

    public DescribeProducersHandler(Node node) {
        this.node = node;
    }

    @Override
    public Api<DescribeProducersRequest, DescribeProducersResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeProducersResponse> handle(Call call, DescribeProducersRequest request) {
        var questions = new PartitionQueries<Integer>();
        var seen = new HashSet<TopicPartition>();
        request.topics().forEach(topic -> {
            questions.topic(topic.name());
            topic.partitionIndexes().stream()
                    .filter(index -> seen.add(new TopicPartition(topic.name(), index)))
                    .forEach(index -> questions.ask(index, index));
        });
        return questions
                .answers(
                        call,
                        node,
                        (id, _) -> describe(call, id),
                        (name, answers) -> new TopicResponse().name(name).partitions(answers))
                .thenApply(topics -> new DescribeProducersResponse().topics(topics));
    }

    private PartitionResponse describe(Call call, TopicPartition id) {
        var response = new PartitionResponse().partitionIndex(id.partition());
        if (!call.may(READ, TOPIC, id.topic())) {
            ErrorCode denied = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            return response.errorCode(call.code(denied)).errorMessage(denied.message());
        }
        Partition partition = node.partitions().find(id);
        if (partition == null) {
            ErrorCode missing = node.metadata().missing(id);
            return response.errorCode(call.code(missing)).errorMessage("%s: %s".formatted(id, missing.message()));
        }
        partition.log().producers().forEach(producer -> {
            call.scale().accept(PRODUCER_BYTES);
            response.activeProducers().add(describe(producer));
        });
        return response;
    }

    private static DescribeProducersResponse.ProducerState describe(ProducerState producer) {
        return new DescribeProducersResponse.ProducerState()
                .producerId(producer.producerId())
                .producerEpoch(producer.epoch())
                .lastSequence(producer.lastSequence())
                .lastTimestamp(producer.lastRecordTimestampMs())
                .coordinatorEpoch(producer.coordinatorEpoch())
                .currentTxnStartOffset(producer.currentTxnFirstOffset());
    }
}
