package io.highwater.broker.server.api.fetch;

import static io.highwater.broker.core.controller.security.AclOperation.CLUSTER_ACTION;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.quorum.RaftRequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Routes fetches of the metadata log to the quorum, and all other fetches to the regular handler.
public record MetadataLogFetchHandler(Handler<FetchRequest, FetchResponse> others, RaftRequestHandler quorum)
        implements Handler<FetchRequest, FetchResponse> {
    private static final short FIRST_WITH_ENDPOINTS = 16;

    @Override
    public Api<FetchRequest, FetchResponse> api() {
        return others.api();
    }

    @Override
    public CompletionStage<FetchResponse> handle(Call call, FetchRequest request) {
        if (!RaftRequestHandler.isForQuorum(request)) {
            return others.handle(call, request);
        }
        return call.rights().allow(CLUSTER_ACTION)
                ? quorum.fetch(request)
                        .thenApply(answer ->
                                call.version() >= FIRST_WITH_ENDPOINTS ? answer : answer.nodeEndpoints(List.of()))
                : CompletableFuture.completedFuture(
                        new FetchResponse().errorCode(call.code(ErrorCode.CLUSTER_AUTHORIZATION_FAILED)));
    }
}
