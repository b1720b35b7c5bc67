package io.highwater.broker.server.api.transaction;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TRANSACTIONAL_ID;

import io.highwater.broker.core.transaction.TransactionState;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.ListTransactionsRequest;
import io.highwater.broker.protocol.message.ListTransactionsResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.ClientPattern;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Handles ListTransactions for all coordinators of this node (KIP-664). Reports an error while one of them is
/// unavailable, because tools would mistake a transaction missing from the list for a hanging one.
public final class ListTransactionsHandler implements Handler<ListTransactionsRequest, ListTransactionsResponse> {
    private static final Api<ListTransactionsRequest, ListTransactionsResponse> API =
            Api.of(ApiKey.LIST_TRANSACTIONS, 0, 2, ListTransactionsRequest::read);

    /// Estimated memory of one listed transaction, in bytes, without the characters of its id.
    private static final int LISTED_BYTES = 100;

    private final TransactionCoordinatorService transactions;
    private final Background background;

    public ListTransactionsHandler(TransactionCoordinatorService transactions, Background background) {
        this.transactions = transactions;
        this.background = background;
    }

    @Override
    public Api<ListTransactionsRequest, ListTransactionsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ListTransactionsResponse> handle(Call call, ListTransactionsRequest request) {

        return transactions
                .readAll(
                        call.shard(),
                        (coordinator, nowMs) ->
                                new Part(ErrorCode.NONE, coordinator.stream(request.durationFilter(), nowMs)),
                        error -> new Part(error, Stream.empty()))
                .thenCompose(parts -> background.compute(call.shard(), () -> response(call, request, parts)));
    }

    /// The result from one coordinator.
    private record Part(ErrorCode error, Stream<ListTransactionsResponse.TransactionState> listed) {}

    private static ListTransactionsResponse response(Call call, ListTransactionsRequest request, List<Part> parts) {
        var response = new ListTransactionsResponse();
        if (parts.stream()
                .anyMatch(part -> part.error() != ErrorCode.NONE && part.error() != ErrorCode.NOT_COORDINATOR)) {
            return response.errorCode(call.code(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
        }
        Optional<Predicate<String>> pattern = ClientPattern.compile(request.transactionalIdPattern());
        if (pattern.isEmpty()) {
            return response.errorCode(call.code(ErrorCode.INVALID_REGULAR_EXPRESSION));
        }
        var states = new LinkedHashSet<>(request.stateFilters());
        var producers = new HashSet<>(request.producerIdFilters());
        try {
            return response.unknownStateFilters(states.stream()
                            .filter(state -> !TransactionState.isLabel(state))
                            .toList())
                    .transactionStates(parts.stream()
                            .flatMap(Part::listed)
                            .filter(listed -> call.rights().has(DESCRIBE, TRANSACTIONAL_ID, listed.transactionalId()))
                            .filter(listed -> states.isEmpty() || states.contains(listed.transactionState()))
                            .filter(listed -> producers.isEmpty() || producers.contains(listed.producerId()))
                            .filter(listed ->
                                    pattern.get().test(call.namespace().unqualify(listed.transactionalId())))
                            .peek(listed -> call.scale()
                                    .accept(LISTED_BYTES
                                            + 2L * listed.transactionalId().length()))
                            .toList());
        } catch (ClientPattern.TooComplexException _) {
            return response.errorCode(call.code(ErrorCode.INVALID_REGULAR_EXPRESSION));
        }
    }
}
