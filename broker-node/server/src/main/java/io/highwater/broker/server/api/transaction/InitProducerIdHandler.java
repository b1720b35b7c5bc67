package io.highwater.broker.server.api.transaction;

import static io.highwater.broker.core.controller.security.AclOperation.IDEMPOTENT_WRITE;
import static io.highwater.broker.core.controller.security.AclOperation.WRITE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.core.transaction.ProducerIdResult;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.message.InitProducerIdRequest;
import io.highwater.broker.protocol.message.InitProducerIdResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.controller.ProducerIdManager;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles InitProducerId: assigns a producer id and epoch. A non-transactional producer always gets a new id.
public final class InitProducerIdHandler implements Handler<InitProducerIdRequest, InitProducerIdResponse> {
    private static final Api<InitProducerIdRequest, InitProducerIdResponse> API =
            Api.of(ApiKey.INIT_PRODUCER_ID, 0, 5, InitProducerIdRequest::read);
    private static final short FIRST_WITH_FENCED = 4;

    private final ProducerIdManager producerIds;
    private final TransactionCoordinatorService transactions;

    public InitProducerIdHandler(ProducerIdManager producerIds, TransactionCoordinatorService transactions) {
        this.producerIds = producerIds;
        this.transactions = transactions;
    }

    @Override
    public Api<InitProducerIdRequest, InitProducerIdResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<InitProducerIdResponse> handle(Call call, InitProducerIdRequest request) {

        return grant(call, request)
                .thenApply(grant -> new InitProducerIdResponse()
                        .errorCode(Fencing.code(call, grant.error(), FIRST_WITH_FENCED))
                        .producerId(grant.producer().id())
                        .producerEpoch(grant.producer().epoch()));
    }

    private CompletionStage<ProducerIdResult> grant(Call call, InitProducerIdRequest request) {
        String transactionalId = request.transactionalId();
        if (transactionalId != null && !call.may(WRITE, TRANSACTIONAL_ID, transactionalId)) {
            return CompletableFuture.completedFuture(
                    ProducerIdResult.refused(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
        }
        // The Java client retries a denial without back-off, so a locked user is denied only when it produces.
        if (transactionalId == null
                && !call.rights().isLocked()
                && !call.rights().hasOnAny(WRITE, TOPIC)
                && !call.rights().allow(IDEMPOTENT_WRITE)) {
            return CompletableFuture.completedFuture(ProducerIdResult.refused(ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
        }
        var current = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        if ((current.id() == ProducerIdAndEpoch.NONE.id()) != (current.epoch() == ProducerIdAndEpoch.NONE.epoch())) {
            return CompletableFuture.completedFuture(ProducerIdResult.refused(ErrorCode.INVALID_REQUEST));
        }

        if (transactionalId != null) {
            return transactions.initProducerId(transactionalId, call.owner(), current, request.transactionTimeoutMs());
        }
        // Apache Kafka returns the same error while it has no ids. On a missing-coordinator error, a producer without a
        // transactional id would look up a transaction coordinator, and fail.
        return producerIds
                .next()
                .handle((id, error) -> error == null
                        ? ProducerIdResult.of(new ProducerIdAndEpoch(id, (short) 0))
                        : ProducerIdResult.refused(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
    }
}
