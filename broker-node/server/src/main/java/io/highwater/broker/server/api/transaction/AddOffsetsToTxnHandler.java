package io.highwater.broker.server.api.transaction;

import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.AclOperation.WRITE;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AddOffsetsToTxnRequest;
import io.highwater.broker.protocol.message.AddOffsetsToTxnResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.AutoTopicCreationManager;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles AddOffsetsToTxn: adds the group's offsets partition to a transaction, creating that topic if necessary.
public final class AddOffsetsToTxnHandler implements Handler<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> {
    private static final Api<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> API =
            Api.of(ApiKey.ADD_OFFSETS_TO_TXN, 0, 4, AddOffsetsToTxnRequest::read);
    private static final short FIRST_WITH_FENCED = 2;

    private final TransactionCoordinatorService transactions;
    private final GroupCoordinatorService groups;
    private final AutoTopicCreationManager creation;

    public AddOffsetsToTxnHandler(
            TransactionCoordinatorService transactions,
            GroupCoordinatorService groups,
            AutoTopicCreationManager creation) {
        this.transactions = transactions;
        this.groups = groups;
        this.creation = creation;
    }

    @Override
    public Api<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<AddOffsetsToTxnResponse> handle(Call call, AddOffsetsToTxnRequest request) {

        if (!call.may(WRITE, TRANSACTIONAL_ID, request.transactionalId())) {
            return CompletableFuture.completedFuture(new AddOffsetsToTxnResponse()
                    .errorCode(call.code(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)));
        }
        if (!call.may(READ, GROUP, request.groupId())) {
            return CompletableFuture.completedFuture(
                    new AddOffsetsToTxnResponse().errorCode(call.code(ErrorCode.GROUP_AUTHORIZATION_FAILED)));
        }
        return creation.ensure(GroupCoordinatorService.OFFSETS_TOPIC)
                .thenCompose(_ -> add(request))
                .thenApply(
                        error -> new AddOffsetsToTxnResponse().errorCode(Fencing.code(call, error, FIRST_WITH_FENCED)));
    }

    private CompletionStage<ErrorCode> add(AddOffsetsToTxnRequest request) {
        Optional<TopicPartition> partition = groups.coordinators().partitionOf(request.groupId());
        if (partition.isEmpty()) {
            return CompletableFuture.completedFuture(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        var producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        return transactions
                .addPartitions(request.transactionalId(), producer, List.of(partition.get()), TransactionVersion.V1)
                .thenApply(errors -> Objects.requireNonNull(errors.get(partition.get())));
    }
}
