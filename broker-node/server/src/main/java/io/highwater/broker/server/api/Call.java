package io.highwater.broker.server.api;

import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.metrics.RequestMetrics;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.quota.ClientQuotaManager;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.security.Rights;

/// One request as its handler sees it: the client, the version, and where errors are counted.
///
/// @param connection   where it came from
/// @param api          what is asked
/// @param version      in which version
/// @param clientId     what the client calls itself; may be empty
/// @param rights       what it may do
/// @param metrics      counts the errors that go out
/// @param releaseFrame gives back the memory of the request before its response; its records are invalid from then on
/// @param scale        for an answer that may be much larger than its request
public record Call(
        ClientConnection connection,
        ApiKey api,
        short version,
        String clientId,
        Rights rights,
        RequestMetrics metrics,
        Runnable releaseFrame,
        RequestMemoryEstimator scale) {

    /// The number of an error for the response; counted on its way out.
    public short code(ErrorCode error) {
        if (error != ErrorCode.NONE) {
            metrics.error(api.apiName(), error.name());
        }
        return error.code();
    }

    /// Whether the client may do this with a resource. A denial is logged.
    public boolean may(AclOperation operation, ResourceType type, String name) {
        return rights.allow(operation, type, name);
    }

    /// The name of the user, whose share of the node's tables the request takes.
    public String user() {
        return connection.user().name();
    }

    /// The caller as quotas know it.
    public ClientQuotaManager.Client client() {
        return new ClientQuotaManager.Client(user(), clientId);
    }

    /// The shard that the response is written on.
    public Shard shard() {
        return connection.shard();
    }

    /// The caller as group coordinators want to know it.
    public GroupCoordinatorService.Requester requester() {
        return new GroupCoordinatorService.Requester(version, clientId, clientHost(), user());
    }

    /// The address of the client the way Kafka's tools print it.
    public String clientHost() {
        return "/" + connection.address().getHostAddress();
    }
}
