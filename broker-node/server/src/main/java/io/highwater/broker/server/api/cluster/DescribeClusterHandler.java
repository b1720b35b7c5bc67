package io.highwater.broker.server.api.cluster;

import static io.highwater.broker.core.controller.security.AclOperation.ALTER;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.message.DescribeClusterRequest;
import io.highwater.broker.protocol.message.DescribeClusterResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.quorum.Quorum;
import io.highwater.broker.server.runtime.quorum.QuorumStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Handles DescribeCluster: returns the cluster id, the nodes and the controller.
public final class DescribeClusterHandler implements Handler<DescribeClusterRequest, DescribeClusterResponse> {
    private static final Api<DescribeClusterRequest, DescribeClusterResponse> API =
            Api.of(ApiKey.DESCRIBE_CLUSTER, 0, 2, DescribeClusterRequest::read);
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    private final MetadataCache metadata;
    private final Quorum quorum;
    private final List<String> controllerListeners;
    private final String clusterId;
    private final int nodeId;

    /// @param controllerListeners the listeners that serve the controller APIs instead of the broker APIs
    public DescribeClusterHandler(
            MetadataCache metadata, Quorum quorum, List<String> controllerListeners, String clusterId, int nodeId) {
        this.quorum = quorum;
        this.controllerListeners = List.copyOf(controllerListeners);
        this.metadata = metadata;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
    }

    @Override
    public Api<DescribeClusterRequest, DescribeClusterResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<DescribeClusterResponse> handle(Call call, DescribeClusterRequest request) {
        var response = new DescribeClusterResponse().clusterId(clusterId).controllerId(metadata.controllerId(nodeId));
        byte served = controllerListeners.contains(call.connection().listener()) ? CONTROLLERS : BROKERS;
        if (request.endpointType() != BROKERS && request.endpointType() != CONTROLLERS) {
            return refusal(
                    call, ErrorCode.UNSUPPORTED_ENDPOINT_TYPE, "Unsupported endpoint type " + request.endpointType());
        }
        if (request.endpointType() != served) {
            return refusal(
                    call,
                    call.version() == 0 ? ErrorCode.INVALID_REQUEST : ErrorCode.MISMATCHED_ENDPOINT_TYPE,
                    "The request was sent to an endpoint of type %s, but we wanted an endpoint of type %s"
                            .formatted(name(served), name(request.endpointType())));
        }
        if (served == CONTROLLERS && !call.rights().allow(ALTER)) {
            return CompletableFuture.completedFuture(new DescribeClusterResponse()
                    .errorCode(call.code(ErrorCode.CLUSTER_AUTHORIZATION_FAILED))
                    .errorMessage(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.message()));
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.clusterAuthorizedOperations(call.rights().clusterBits());
        }
        if (served == CONTROLLERS) {
            return quorum.status().thenApply(status -> controllers(response, status));
        }
        for (BrokerImage broker : metadata.image().brokers().values()) {
            if (broker.isActive() || request.includeFencedBrokers()) {
                broker.endpoint(call.connection().listener())
                        .ifPresent(endpoint -> response.brokers()
                                .add(new DescribeClusterResponse.DescribeClusterBroker()
                                        .brokerId(broker.id())
                                        .host(endpoint.host())
                                        .port(endpoint.port())
                                        .rack(broker.rack().orElse(null))
                                        .isFenced(broker.fenced())));
            }
        }
        return CompletableFuture.completedFuture(response);
    }

    private static String name(byte endpointType) {
        return endpointType == BROKERS ? "BROKER" : "CONTROLLER";
    }

    /// Returns an error response that includes the cluster id, so that a new node can learn it on any listener.
    private CompletionStage<DescribeClusterResponse> refusal(Call call, ErrorCode error, String message) {
        return CompletableFuture.completedFuture(new DescribeClusterResponse()
                .clusterId(clusterId)
                .errorCode(call.code(error))
                .errorMessage(message));
    }

    /// Lists the controllers, for tools that bootstrap from one of them.
    private static DescribeClusterResponse controllers(DescribeClusterResponse response, QuorumStatus status) {
        status.voters()
                .voters()
                .forEach(voter -> voter.endpoints().stream()
                        .findFirst()
                        .ifPresent(endpoint -> response.brokers()
                                .add(new DescribeClusterResponse.DescribeClusterBroker()
                                        .brokerId(voter.key().id())
                                        .host(endpoint.host())
                                        .port(endpoint.port()))));
        return response.endpointType(CONTROLLERS).controllerId(status.leaderId().orElse(-1));
    }
}
