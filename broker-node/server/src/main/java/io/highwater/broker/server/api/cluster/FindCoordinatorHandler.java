package io.highwater.broker.server.api.cluster;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.controller.AutoTopicCreationManager;
import io.highwater.broker.server.runtime.coordinator.CoordinatorRuntime;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.transaction.TransactionCoordinatorService;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Handles FindCoordinator for groups, transactional ids and share partitions. The first request creates the
/// coordinator's internal topic.
public final class FindCoordinatorHandler implements Handler<FindCoordinatorRequest, FindCoordinatorResponse> {
    private static final Api<FindCoordinatorRequest, FindCoordinatorResponse> API =
            Api.of(ApiKey.FIND_COORDINATOR, 0, 6, FindCoordinatorRequest::read);
    private static final short FIRST_WITH_SEVERAL_KEYS = 4;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;
    private static final short FIRST_WITH_SHARES = 6;
    /// The format of a share coordinator key: `group:topicId:partition`.
    private static final Pattern SHARE_KEY = Pattern.compile("(?s).+:[\\w-]{22}:\\d{1,10}");

    private final MetadataCache metadata;
    private final AutoTopicCreationManager creation;
    private final GroupCoordinatorService groups;
    private final TransactionCoordinatorService transactions;

    public FindCoordinatorHandler(
            MetadataCache metadata,
            AutoTopicCreationManager creation,
            GroupCoordinatorService groups,
            TransactionCoordinatorService transactions) {
        this.metadata = metadata;
        this.creation = creation;
        this.groups = groups;
        this.transactions = transactions;
    }

    @Override
    public Api<FindCoordinatorRequest, FindCoordinatorResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<FindCoordinatorResponse> handle(Call call, FindCoordinatorRequest request) {
        List<String> keys =
                call.version() >= FIRST_WITH_SEVERAL_KEYS ? request.coordinatorKeys() : List.of(request.key());
        if (request.keyType() == SHARE && call.version() >= FIRST_WITH_SHARES) {
            return ofSharePartitions(call, keys);
        }
        if (request.keyType() != GROUP && request.keyType() != TRANSACTION) {
            return refuse(call, keys, ErrorCode.INVALID_REQUEST);
        }
        if (request.keyType() == TRANSACTION && !Features.hasTransactions(metadata.image())) {
            // The cluster is being upgraded, and its older brokers return the same error.
            return refuse(call, keys, ErrorCode.UNSUPPORTED_VERSION);
        }
        CoordinatorRuntime<?> kind = request.keyType() == GROUP ? groups.coordinators() : transactions.coordinators();
        ResourceType type = request.keyType() == GROUP ? ResourceType.GROUP : ResourceType.TRANSACTIONAL_ID;
        ErrorCode denied = request.keyType() == GROUP
                ? ErrorCode.GROUP_AUTHORIZATION_FAILED
                : ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        Set<String> allowed =
                keys.stream().filter(key -> call.may(DESCRIBE, type, key)).collect(Collectors.toSet());
        if (allowed.isEmpty()) {
            return refuse(call, keys, denied);
        }
        return creation.ensure(kind.topic())
                .thenApply(_ -> respond(
                        call,
                        keys,
                        key -> allowed.contains(key)
                                ? coordinator(call, key, kind.nodeOf(key))
                                : none(call, key, denied)));
    }

    private CompletionStage<FindCoordinatorResponse> ofSharePartitions(Call call, List<String> keys) {
        if (!call.rights().allow(AclOperation.CLUSTER_ACTION)) {
            ErrorCode denied = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
            return CompletableFuture.completedFuture(
                    respond(call, keys, key -> none(call, key, denied).errorMessage(denied.message())));
        }
        if (!keys.stream().allMatch(SHARE_KEY.asMatchPredicate())) {
            return refuse(call, keys, ErrorCode.INVALID_REQUEST);
        }
        CoordinatorRuntime<?> kind = groups.shareGroups().states().coordinators();
        return creation.ensure(kind.topic())
                .thenApply(_ -> respond(call, keys, key -> coordinator(call, key, kind.nodeOf(key))));
    }

    private static CompletionStage<FindCoordinatorResponse> refuse(Call call, List<String> keys, ErrorCode error) {
        return CompletableFuture.completedFuture(respond(call, keys, key -> none(call, key, error)));
    }

    private static FindCoordinatorResponse respond(
            Call call, List<String> keys, Function<String, FindCoordinatorResponse.Coordinator> find) {
        var response = new FindCoordinatorResponse();
        for (String key : keys) {
            FindCoordinatorResponse.Coordinator found = find.apply(key);
            if (call.version() >= FIRST_WITH_SEVERAL_KEYS) {
                response.coordinators().add(found);
            } else {
                response.errorCode(found.errorCode())
                        .errorMessage(found.errorMessage())
                        .nodeId(found.nodeId())
                        .host(found.host())
                        .port(found.port());
            }
        }
        return response;
    }

    private FindCoordinatorResponse.Coordinator coordinator(Call call, String key, int nodeId) {
        return Optional.ofNullable(metadata.image().brokers().get(nodeId))
                .flatMap(broker -> broker.endpoint(call.connection().listener()))
                .map(endpoint -> new FindCoordinatorResponse.Coordinator()
                        .key(key)
                        .nodeId(nodeId)
                        .host(endpoint.host())
                        .port(endpoint.port()))
                .orElseGet(() -> none(call, key, ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    private static FindCoordinatorResponse.Coordinator none(Call call, String key, ErrorCode error) {
        return new FindCoordinatorResponse.Coordinator()
                .key(key)
                .errorCode(call.code(error))
                .errorMessage(call.version() >= FIRST_WITH_SEVERAL_KEYS ? "" : error.message())
                .nodeId(-1)
                .port(-1);
    }
}
