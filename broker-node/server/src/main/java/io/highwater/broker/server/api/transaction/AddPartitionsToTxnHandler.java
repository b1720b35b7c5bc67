package io.highwater.broker.server.api.transaction;

import static io.highwater.broker.core.controller.security.AclOperation.CLUSTER_ACTION;
import static io.highwater.broker.core.controller.security.AclOperation.WRITE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AddPartitionsToTxnRequest;
import io.highwater.broker.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.highwater.broker.protocol.message.AddPartitionsToTxnResponse;
import io.highwater.broker.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.highwater.broker.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import io.highwater.broker.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles AddPartitionsToTxn: adds all partitions or none. Producers send versions up to 3. Partition leaders send
/// later versions, which can also just verify that a partition was added.
public final class AddPartitionsToTxnHandler implements Handler<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse> {
    private static final Api<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse> API =
            Api.of(ApiKey.ADD_PARTITIONS_TO_TXN, 0, 5, AddPartitionsToTxnRequest::read);
    private static final short FIRST_WITH_FENCED = 2;
    private static final short FIRST_OF_BROKERS = 4;

    private final TransactionCoordinatorService transactions;
    private final MetadataCache metadata;

    public AddPartitionsToTxnHandler(TransactionCoordinatorService transactions, MetadataCache metadata) {
        this.transactions = transactions;
        this.metadata = metadata;
    }

    @Override
    public Api<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<AddPartitionsToTxnResponse> handle(Call call, AddPartitionsToTxnRequest request) {

        if (call.version() >= FIRST_OF_BROKERS) {
            if (!call.rights().allow(CLUSTER_ACTION)) {
                return CompletableFuture.completedFuture(
                        new AddPartitionsToTxnResponse().errorCode(call.code(ErrorCode.CLUSTER_AUTHORIZATION_FAILED)));
            }
            return ScatterGather.gather(
                            call.shard(), request.transactions(), _ -> call.shard(), asked -> answer(call, asked))
                    .thenApply(new AddPartitionsToTxnResponse()::resultsByTransaction);
        }
        var asked = new AddPartitionsToTxnTransaction()
                .transactionalId(request.v3AndBelowTransactionalId())
                .producerId(request.v3AndBelowProducerId())
                .producerEpoch(request.v3AndBelowProducerEpoch())
                .topics(request.v3AndBelowTopics());
        return answer(call, asked)
                .thenApply(result -> new AddPartitionsToTxnResponse().resultsByTopicV3AndBelow(result.topicResults()));
    }

    private CompletionStage<AddPartitionsToTxnResult> answer(Call call, AddPartitionsToTxnTransaction asked) {
        return decide(call, asked).thenApply(errors -> {
            var topics = new LinkedHashMap<String, AddPartitionsToTxnTopicResult>();
            errors.forEach((id, error) -> topics.computeIfAbsent(
                            id.topic(), name -> new AddPartitionsToTxnTopicResult().name(name))
                    .resultsByPartition()
                    .add(new AddPartitionsToTxnPartitionResult()
                            .partitionIndex(id.partition())
                            .partitionErrorCode(Fencing.code(call, error, FIRST_WITH_FENCED))));
            return new AddPartitionsToTxnResult()
                    .transactionalId(asked.transactionalId())
                    .topicResults(List.copyOf(topics.values()));
        });
    }

    private CompletionStage<Map<TopicPartition, ErrorCode>> decide(Call call, AddPartitionsToTxnTransaction asked) {
        boolean isOwner =
                call.version() >= FIRST_OF_BROKERS || call.may(WRITE, TRANSACTIONAL_ID, asked.transactionalId());
        var refusals = new LinkedHashMap<TopicPartition, ErrorCode>();
        for (var topic : asked.topics()) {
            for (int index : topic.partitions()) {
                var id = new TopicPartition(topic.name(), index);
                refusals.put(id, isOwner ? check(call, id) : ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            }
        }
        if (refusals.values().stream().anyMatch(error -> error != ErrorCode.OPERATION_NOT_ATTEMPTED) || !isOwner) {
            return CompletableFuture.completedFuture(refusals);
        }
        var producer = new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch());
        var version = call.version() >= FIRST_OF_BROKERS ? TransactionVersion.V2 : TransactionVersion.V1;
        return asked.verifyOnly()
                ? transactions.verify(asked.transactionalId(), producer, refusals.keySet())
                : transactions.addPartitions(asked.transactionalId(), producer, refusals.keySet(), version);
    }

    /// Returns `OPERATION_NOT_ATTEMPTED` for a valid partition. A sending broker has already authorized its client.
    private ErrorCode check(Call call, TopicPartition id) {
        if (call.version() < FIRST_OF_BROKERS && !call.may(WRITE, TOPIC, id.topic())) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        return metadata.partition(id).isPresent()
                ? ErrorCode.OPERATION_NOT_ATTEMPTED
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
}
