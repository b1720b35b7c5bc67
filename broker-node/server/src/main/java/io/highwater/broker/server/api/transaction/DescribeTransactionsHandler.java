package io.highwater.broker.server.api.transaction;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeTransactionsRequest;
import io.highwater.broker.protocol.message.DescribeTransactionsResponse;
import io.highwater.broker.protocol.message.DescribeTransactionsResponse.TransactionState;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Entries;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Handles DescribeTransactions for the transactional ids that this node coordinates (KIP-664).
public final class DescribeTransactionsHandler
        implements Handler<DescribeTransactionsRequest, DescribeTransactionsResponse> {
    private static final Api<DescribeTransactionsRequest, DescribeTransactionsResponse> API =
            Api.of(ApiKey.DESCRIBE_TRANSACTIONS, 0, 0, DescribeTransactionsRequest::read);

    private final TransactionCoordinatorService transactions;

    public DescribeTransactionsHandler(TransactionCoordinatorService transactions) {
        this.transactions = transactions;
    }

    @Override
    public Api<DescribeTransactionsRequest, DescribeTransactionsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeTransactionsResponse> handle(Call call, DescribeTransactionsRequest request) {

        return ScatterGather.gather(
                        call.shard(),
                        Entries.once(request.transactionalIds(), id -> id),
                        _ -> call.shard(),
                        id -> describe(call, id))
                .thenApply(new DescribeTransactionsResponse()::transactionStates);
    }

    private CompletionStage<TransactionState> describe(Call call, String id) {
        Function<ErrorCode, TransactionState> refusal =
                error -> new TransactionState().transactionalId(id).errorCode(call.code(error));
        if (!call.may(DESCRIBE, TRANSACTIONAL_ID, id)) {
            return CompletableFuture.completedFuture(refusal.apply(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
        }
        return transactions.read(
                id,
                coordinator -> coordinator
                        .describe(id)
                        .map(state -> state.topics(state.topics().stream()
                                .filter(topic -> call.rights().has(DESCRIBE, TOPIC, topic.topic()))
                                .toList()))
                        .orElseGet(() -> refusal.apply(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND)),
                refusal);
    }
}
