package io.highwater.broker.server.api;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.wire.Namespace;
import io.highwater.broker.server.metrics.RequestMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.security.Rights;
import java.util.Optional;

/// The context of one request, as passed to its handler.
///
/// @param clientId the client id from the request header; may be empty
/// @param rights the client's permissions
/// @param metrics counts the error codes in the response
/// @param releaseFrame releases the request's buffer before the response is sent, which invalidates its records
/// @param scale accounts for the memory of a response that may be much larger than its request
public record Call(
        ClientConnection connection,
        ApiKey api,
        short version,
        String clientId,
        Rights rights,
        RequestMetrics metrics,
        Runnable releaseFrame,
        RequestMemoryEstimator scale) {

    /// Returns the error's code for the response, and counts the error in the metrics.
    public short code(ErrorCode error) {
        if (error != ErrorCode.NONE) {
            metrics.error(api.apiName(), error.name());
        }
        return error.code();
    }

    /// Whether the client is authorized for an operation on a resource. A denial is logged.
    public boolean may(AclOperation operation, ResourceType type, String name) {
        return rights.allow(operation, type, name);
    }

    /// Returns the client's namespace. Request and response objects hold names in their stored, qualified form.
    public Namespace namespace() {
        return rights.namespace();
    }

    /// Returns the image without the topics outside the client's tenant.
    public MetadataImage visible(MetadataImage image) {
        return image.withTopicsOf(namespace());
    }

    /// Resolves a topic id from the request; empty unless the topic is [#visible].
    public Optional<String> topicName(MetadataCache metadata, Uuid id) {
        return metadata.topicName(id).filter(namespace()::contains);
    }

    /// Returns the owner that the request's use of node limits is charged to: the tenant, or else the user.
    public String owner() {
        return rights.tenant().map(Tenant::owner).orElse(connection.user().name());
    }

    /// Returns the client's identity for quotas.
    public ClientQuotaManager.Client client() {
        return new ClientQuotaManager.Client(connection.user().name(), clientId, rights.tenant());
    }

    /// Returns the shard that writes the response.
    public Shard shard() {
        return connection.shard();
    }

    /// Returns the client's identity for group coordinators.
    public GroupCoordinatorService.Requester requester() {
        return new GroupCoordinatorService.Requester(version, clientId, clientHost(), owner());
    }

    /// Returns the client's address in the format of Kafka's tools.
    public String clientHost() {
        return "/" + connection.address().getHostAddress();
    }
}
