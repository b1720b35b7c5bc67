package io.highwater.broker.server.api.security;

import static io.highwater.broker.core.controller.security.AclOperation.CREATE_TOKENS;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE_TOKENS;

import io.highwater.broker.core.controller.access.DelegationTokenControlManager;
import io.highwater.broker.core.controller.access.DelegationTokenControlManager.Expiry;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.CreateDelegationTokenRequest;
import io.highwater.broker.protocol.message.CreateDelegationTokenResponse;
import io.highwater.broker.protocol.message.DescribeDelegationTokenRequest;
import io.highwater.broker.protocol.message.DescribeDelegationTokenResponse;
import io.highwater.broker.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.highwater.broker.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationTokenRenewer;
import io.highwater.broker.protocol.message.ExpireDelegationTokenRequest;
import io.highwater.broker.protocol.message.ExpireDelegationTokenResponse;
import io.highwater.broker.protocol.message.RenewDelegationTokenRequest;
import io.highwater.broker.protocol.message.RenewDelegationTokenResponse;
import io.highwater.broker.protocol.metadata.DelegationTokenRecord;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.DecisionHandler;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.server.security.sasl.TokenSecret;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Handlers of the delegation token APIs. Work that computes an HMAC for each token runs in the background.
public record TokenApis(
        QuorumController host,
        MetadataCache metadata,
        Background background,
        DelegationTokenControlManager decisions,
        TokenSecret secret) {
    private static final short FIRST_WITH_REQUESTER = 3;

    private record TokenHandler<Q extends Message, R extends Message>(
            Api<Q, R> api, boolean isForController, BiFunction<Call, Q, CompletionStage<R>> answer)
            implements Handler<Q, R> {
        @Override
        public CompletionStage<R> handle(Call call, Q request) {
            return answer.apply(call, request);
        }
    }

    public List<Handler<?, ?>> handlers() {
        return List.of(
                new DecisionHandler<>(
                        Api.of(ApiKey.CREATE_DELEGATION_TOKEN, 1, 3, CreateDelegationTokenRequest::read),
                        host,
                        this::create,
                        (response, _) -> response.errorCode(ErrorCode.KAFKA_STORAGE_ERROR.code())),
                new TokenHandler<>(
                        Api.of(ApiKey.RENEW_DELEGATION_TOKEN, 1, 2, RenewDelegationTokenRequest::read),
                        true,
                        this::renew),
                new TokenHandler<>(
                        Api.of(ApiKey.EXPIRE_DELEGATION_TOKEN, 1, 2, ExpireDelegationTokenRequest::read),
                        true,
                        this::expire),
                new TokenHandler<>(
                        Api.of(ApiKey.DESCRIBE_DELEGATION_TOKEN, 1, 3, DescribeDelegationTokenRequest::read),
                        false,
                        (call, request) -> background.compute(call.shard(), () -> describe(call, request))));
    }

    /// Rejects token logins, which could otherwise extend their access forever, and tenants, because tokens name
    /// cluster-wide users.
    private ErrorCode check(Call call) {
        Principal user = call.connection().user();
        if (user.hasToken()
                || user.equals(Principal.ANONYMOUS)
                || call.rights().tenant().isPresent()) {
            return ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
        }
        return secret.isSet() ? ErrorCode.NONE : ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED;
    }

    private ErrorCode check(Call call, DelegationTokenRecord parties) {
        ErrorCode error = check(call);
        if (error != ErrorCode.NONE) {
            return error;
        }
        if (!parties.owner().equals(parties.requester())
                && !call.may(CREATE_TOKENS, ResourceType.USER, parties.owner())) {
            return ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
        }
        return Stream.concat(Stream.of(parties.owner()), parties.renewers().stream())
                        .allMatch(party -> party.startsWith(Principal.TYPE + ":"))
                ? ErrorCode.NONE
                : ErrorCode.INVALID_PRINCIPAL_TYPE;
    }

    private ControllerResult<CreateDelegationTokenResponse> create(
            MetadataImage image, Call call, CreateDelegationTokenRequest request) {
        String named = request.ownerPrincipalName();
        var parties = new DelegationTokenRecord()
                .requester(caller(call))
                .owner(named == null || named.isEmpty() ? caller(call) : request.ownerPrincipalType() + ":" + named)
                .renewers(request.renewers().stream()
                        .map(renewer -> renewer.principalType() + ":" + renewer.principalName())
                        .toList());
        var response = new CreateDelegationTokenResponse()
                .principalType(Principal.TYPE)
                .principalName(name(parties.owner()))
                .issueTimestampMs(-1)
                .expiryTimestampMs(-1)
                .maxTimestampMs(-1);
        if (call.version() >= FIRST_WITH_REQUESTER) {
            response.tokenRequesterPrincipalType(Principal.TYPE).tokenRequesterPrincipalName(name(parties.requester()));
        }
        ErrorCode error = check(call, parties);
        if (error != ErrorCode.NONE) {
            return new ControllerResult<>(List.of(), response.errorCode(call.code(error)));
        }
        var created = decisions.create(
                image, parties, request.maxLifetimeMs(), call.shard().nowMs());
        created.response()
                .ifPresentOrElse(
                        token -> response.tokenId(token.tokenId())
                                .hmac(secret.hmac(token.tokenId()))
                                .issueTimestampMs(token.issueTimestamp())
                                .expiryTimestampMs(token.expirationTimestamp())
                                .maxTimestampMs(token.maxTimestamp()),
                        () -> response.errorCode(call.code(ErrorCode.POLICY_VIOLATION)));
        return new ControllerResult<>(created.records(), response);
    }

    private CompletionStage<RenewDelegationTokenResponse> renew(Call call, RenewDelegationTokenRequest request) {
        return change(
                        call,
                        request.hmac(),
                        token -> decisions.renew(
                                token,
                                caller(call),
                                request.renewPeriodMs(),
                                call.shard().nowMs()))
                .thenApply(expiry -> new RenewDelegationTokenResponse()
                        .errorCode(call.code(expiry.error()))
                        .expiryTimestampMs(expiry.expiresAtMs()));
    }

    private CompletionStage<ExpireDelegationTokenResponse> expire(Call call, ExpireDelegationTokenRequest request) {
        return change(
                        call,
                        request.hmac(),
                        token -> decisions.expire(
                                token,
                                caller(call),
                                request.expiryTimePeriodMs(),
                                call.shard().nowMs()))
                .thenApply(expiry -> new ExpireDelegationTokenResponse()
                        .errorCode(call.code(expiry.error()))
                        .expiryTimestampMs(expiry.expiresAtMs()));
    }

    private CompletionStage<Expiry> change(
            Call call, byte[] hmac, Function<DelegationTokenRecord, ControllerResult<Expiry>> decision) {
        ErrorCode error = check(call);
        if (error != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(Expiry.refused(error));
        }
        var unknown = new ControllerResult<>(List.of(), Expiry.refused(ErrorCode.DELEGATION_TOKEN_NOT_FOUND));
        return background
                .compute(
                        call.shard(),
                        () -> secret.find(metadata.image().security().tokens().keySet(), hmac))
                .thenCompose(id -> host.decide(image ->
                        id.map(image.security().tokens()::get).map(decision).orElse(unknown)));
    }

    private DescribeDelegationTokenResponse describe(Call call, DescribeDelegationTokenRequest request) {
        ErrorCode error = check(call);
        if (error != ErrorCode.NONE) {
            return new DescribeDelegationTokenResponse().errorCode(call.code(error));
        }
        var owners = request.owners();
        Predicate<String> isWanted = owners == null
                ? _ -> true
                : owners.stream()
                        .map(owner -> owner.principalType() + ":" + owner.principalName())
                        .collect(Collectors.toSet())::contains;
        return new DescribeDelegationTokenResponse()
                .tokens(metadata.image().security().tokens().values().stream()
                        .filter(token ->
                                token.expirationTimestamp() >= call.shard().nowMs()
                                        && parties(token).anyMatch(isWanted))
                        .filter(token -> parties(token).anyMatch(caller(call)::equals)
                                || call.rights().has(DESCRIBE, ResourceType.DELEGATION_TOKEN, token.tokenId())
                                || call.rights().has(DESCRIBE_TOKENS, ResourceType.USER, token.owner()))
                        .map(token -> describe(token, call.version()))
                        .toList());
    }

    private DescribedDelegationToken describe(DelegationTokenRecord token, short version) {
        var described = new DescribedDelegationToken()
                .tokenId(token.tokenId())
                .hmac(secret.hmac(token.tokenId()))
                .principalType(Principal.TYPE)
                .principalName(name(token.owner()))
                .issueTimestamp(token.issueTimestamp())
                .expiryTimestamp(token.expirationTimestamp())
                .maxTimestamp(token.maxTimestamp())
                .renewers(token.renewers().stream()
                        .map(renewer -> new DescribedDelegationTokenRenewer()
                                .principalType(Principal.TYPE)
                                .principalName(name(renewer)))
                        .toList());
        return version < FIRST_WITH_REQUESTER
                ? described
                : described
                        .tokenRequesterPrincipalType(Principal.TYPE)
                        .tokenRequesterPrincipalName(name(token.requester()));
    }

    private static Stream<String> parties(DelegationTokenRecord token) {
        return Stream.concat(Stream.of(token.owner(), token.requester()), token.renewers().stream());
    }

    private static String caller(Call call) {
        return call.connection().user().toString();
    }

    private static String name(String principal) {
        return principal.substring(principal.indexOf(':') + 1);
    }
}
