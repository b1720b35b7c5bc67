package io.highwater.broker.server.api.tenant;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.RefusedRequestException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Applies [TenantApis] and the [NameTranslator] to tenants' requests. Other requests pass unchanged.
public record TenantHandler<Q extends Message, R extends Message>(Handler<Q, R> handler) implements Handler<Q, R> {
    @Override
    public Api<Q, R> api() {
        return handler.api();
    }

    @Override
    public CompletionStage<R> handle(Call call, Q request) {
        Optional<Tenant> tenant = call.rights().tenant();
        if (tenant.isEmpty()) {
            return handler.handle(call, request);
        }
        if (TenantApis.rule(call.api()) == TenantApis.Rule.NONE) {
            throw new RefusedRequestException(call.api().apiName() + " is not served to tenants");
        }
        var names = new NameTranslator(tenant.get(), call.scale());
        names.qualify(request);
        return handler.handle(call, request).thenApply(response -> {
            names.unqualify(response);
            return response;
        });
    }

    /// Screens the request untranslated: it is forwarded as sent, and the controller translates it.
    @Override
    public CompletionStage<Optional<R>> screen(Call call, Q request) {
        return handler.screen(call, request);
    }

    @Override
    public boolean isForController() {
        return handler.isForController();
    }

    @Override
    public boolean isForController(Q request) {
        return handler.isForController(request);
    }

    @Override
    public boolean expectsResponse(Q request) {
        return handler.expectsResponse(request);
    }
}
