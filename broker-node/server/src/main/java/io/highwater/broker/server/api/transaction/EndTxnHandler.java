package io.highwater.broker.server.api.transaction;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.message.EndTxnRequest;
import io.highwater.broker.protocol.message.EndTxnResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.concurrent.CompletionStage;

/// Handles EndTxn: commits or aborts. Responds once the decision is durable; the markers are written afterwards.
public final class EndTxnHandler implements Handler<EndTxnRequest, EndTxnResponse> {
    private static final Api<EndTxnRequest, EndTxnResponse> API = Api.of(ApiKey.END_TXN, 0, 5, EndTxnRequest::read);
    private static final short FIRST_WITH_FENCED = 2;
    private static final short FIRST_WITH_EPOCH_BUMP = 5;

    private final TransactionCoordinatorService transactions;

    public EndTxnHandler(TransactionCoordinatorService transactions) {
        this.transactions = transactions;
    }

    @Override
    public Api<EndTxnRequest, EndTxnResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<EndTxnResponse> handle(Call call, EndTxnRequest request) {

        var producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        var version = call.version() >= FIRST_WITH_EPOCH_BUMP ? TransactionVersion.V2 : TransactionVersion.V1;
        return transactions
                .end(request.transactionalId(), producer, request.committed(), version)
                .thenApply(grant -> new EndTxnResponse()
                        .errorCode(Fencing.code(call, grant.error(), FIRST_WITH_FENCED))
                        .producerId(grant.producer().id())
                        .producerEpoch(grant.producer().epoch()));
    }
}
