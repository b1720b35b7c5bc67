package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.WRITE;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.protocol.message.TxnOffsetCommitRequest;
import io.highwater.broker.protocol.message.TxnOffsetCommitResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.partition.TransactionVerifier;
import io.highwater.broker.server.runtime.transaction.AddPartitionsToTxnManager;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Handles TxnOffsetCommit (KIP-447) by converting it to an OffsetCommit within the transaction.
public final class TxnOffsetCommitHandler implements Handler<TxnOffsetCommitRequest, TxnOffsetCommitResponse> {
    private static final Api<TxnOffsetCommitRequest, TxnOffsetCommitResponse> API =
            Api.of(ApiKey.TXN_OFFSET_COMMIT, 0, 6, TxnOffsetCommitRequest::read);
    private static final short FIRST_WITH_LOADING = 2;
    private static final short FIRST_WITH_ABORTABLE = 4;
    private static final short FIRST_THAT_ADDS = 5;
    private static final short FIRST_BY_TOPIC_ID = 6;

    /// The OffsetCommit versions with the same errors as TxnOffsetCommit, by topic name and by topic id.
    private static final short COMMIT_BY_NAME = 8;

    private static final short COMMIT_BY_TOPIC_ID = 10;

    private final OffsetCommitHandler commits;
    private final GroupCoordinatorService groups;
    private final AddPartitionsToTxnManager addPartitionsManager;

    public TxnOffsetCommitHandler(
            OffsetCommitHandler commits,
            GroupCoordinatorService groups,
            AddPartitionsToTxnManager addPartitionsManager) {
        this.commits = commits;
        this.groups = groups;
        this.addPartitionsManager = addPartitionsManager;
    }

    @Override
    public Api<TxnOffsetCommitRequest, TxnOffsetCommitResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<TxnOffsetCommitResponse> handle(Call call, TxnOffsetCommitRequest request) {

        boolean byId = call.version() >= FIRST_BY_TOPIC_ID;
        var requester = new GroupCoordinatorService.Requester(
                byId ? COMMIT_BY_TOPIC_ID : COMMIT_BY_NAME, call.clientId(), call.clientHost(), call.owner());
        var producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        TransactionVerifier verifier = addPartitionsManager.of(
                request.transactionalId(),
                call.version() >= FIRST_THAT_ADDS ? TransactionVersion.V2 : TransactionVersion.V1,
                UnaryOperator.identity());
        OffsetCommitRequest commit = translate(request);
        Function<ErrorCode, OffsetCommitResponse> refusal =
                error -> OffsetCommitHandler.refusal(call, commit, forClient(call.version(), error));
        if (!call.may(WRITE, TRANSACTIONAL_ID, request.transactionalId())) {
            return CompletableFuture.completedFuture(
                    translate(refusal.apply(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)));
        }
        return commits.ofKnownPartitions(
                        call,
                        commit,
                        byId,
                        () -> checkProducerId(call, request, producer)
                                .thenCompose(error -> error == ErrorCode.NONE
                                        ? groups.commitInTransaction(commit, requester, producer, verifier, refusal)
                                        : CompletableFuture.completedFuture(refusal.apply(error))))
                .thenApply(TxnOffsetCommitHandler::translate);
    }

    /// Verifies a tenant's producer id: the shared offsets topic accepts any producer id with an open transaction.
    private CompletionStage<ErrorCode> checkProducerId(
            Call call, TxnOffsetCommitRequest request, ProducerIdAndEpoch producer) {
        return call.rights().tenant().isEmpty()
                ? CompletableFuture.completedFuture(ErrorCode.NONE)
                : addPartitionsManager.checkProducerId(
                        call.shard(),
                        request.transactionalId(),
                        producer,
                        new TopicPartition(GroupCoordinatorService.OFFSETS_TOPIC, 0));
    }

    private static ErrorCode forClient(short version, ErrorCode error) {
        return switch (error) {
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case NOT_LEADER_OR_FOLLOWER -> ErrorCode.NOT_COORDINATOR;
            case UNKNOWN_TOPIC_OR_PARTITION -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
            case TRANSACTION_ABORTABLE -> version >= FIRST_WITH_ABORTABLE ? error : ErrorCode.INVALID_TXN_STATE;
            case COORDINATOR_LOAD_IN_PROGRESS ->
                version >= FIRST_WITH_LOADING ? error : ErrorCode.COORDINATOR_NOT_AVAILABLE;
            default -> error;
        };
    }

    private static OffsetCommitRequest translate(TxnOffsetCommitRequest request) {
        var commit = new OffsetCommitRequest()
                .groupId(request.groupId())
                .generationIdOrMemberEpoch(request.generationIdOrMemberEpoch())
                .memberId(request.memberId())
                .groupInstanceId(request.groupInstanceId());
        for (var topic : request.topics()) {
            var partitions = topic.partitions().stream()
                    .map(partition -> new OffsetCommitRequest.OffsetCommitRequestPartition()
                            .partitionIndex(partition.partitionIndex())
                            .committedOffset(partition.committedOffset())
                            .committedLeaderEpoch(partition.committedLeaderEpoch())
                            .committedMetadata(partition.committedMetadata()))
                    .toList();
            commit.topics()
                    .add(new OffsetCommitRequest.OffsetCommitRequestTopic()
                            .name(topic.name())
                            .topicId(topic.topicId())
                            .partitions(partitions));
        }
        return commit;
    }

    private static TxnOffsetCommitResponse translate(OffsetCommitResponse answer) {
        var response = new TxnOffsetCommitResponse();
        for (var topic : answer.topics()) {
            var partitions = topic.partitions().stream()
                    .map(partition -> new TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition()
                            .partitionIndex(partition.partitionIndex())
                            .errorCode(partition.errorCode()))
                    .toList();
            response.topics()
                    .add(new TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic()
                            .name(topic.name())
                            .topicId(topic.topicId())
                            .partitions(partitions));
        }
        return response;
    }
}
