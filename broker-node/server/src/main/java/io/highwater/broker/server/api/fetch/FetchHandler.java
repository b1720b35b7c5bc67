package io.highwater.broker.server.api.fetch;

import static io.highwater.broker.core.controller.security.AclOperation.CLUSTER_ACTION;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.replication.ReplicationThrottle;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/// Handles Fetch for consumers and followers. The records go from the file to the socket without being parsed.
public final class FetchHandler implements Handler<FetchRequest, FetchResponse> {
    private static final Api<FetchRequest, FetchResponse> API = Api.of(ApiKey.FETCH, 4, 18, FetchRequest::read);

    private final Node node;
    /// The consumers' fetch sessions, indexed by shard id.
    private final List<FetchSessionCache> sessions;
    /// The followers' fetch sessions, indexed by shard id.
    private final List<ReplicaSessions> replicas;

    private final RackAwareReplicaSelector racks;
    private final boolean toNearest;

    /// Settings for serving fetches.
    ///
    /// @param sessionSlots the maximum number of cached consumer sessions
    /// @param toNearest whether consumers that specify a rack are redirected to a replica in that rack
    /// @param throttle the rate limit for throttled followers
    public record Settings(int nodeId, int sessionSlots, boolean toNearest, ReplicationThrottle throttle) {}

    public FetchHandler(Node node, Settings settings, RandomGenerator random) {
        this.node = node;
        this.racks = new RackAwareReplicaSelector(node.metadata(), settings.nodeId());
        this.toNearest = settings.toNearest();
        int shards = node.shards().all().size();
        Budget ofConsumers = node.limits().budget(Limit.FETCH_SESSIONS);
        Budget ofFollowers = node.limits().budget(Limit.REPLICA_SESSIONS);
        this.sessions = node.shards().all().stream()
                .map(shard -> new FetchSessionCache(
                        shard::run, Math.ceilDiv(settings.sessionSlots(), shards), ofConsumers, random))
                .toList();
        this.replicas = node.shards().all().stream()
                .map(shard -> new ReplicaSessions(node, shard, settings, ofFollowers, random))
                .toList();
    }

    @Override
    public Api<FetchRequest, FetchResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<FetchResponse> handle(Call call, FetchRequest request) {
        if ((request.replicaState().replicaId() >= 0 || request.replicaId() >= 0)
                && !call.rights().allow(CLUSTER_ACTION)) {
            return CompletableFuture.completedFuture(denial(call, request));
        }
        if (request.replicaState().replicaId() >= 0) {
            return replicas.get(call.shard().id()).fetch(call, request);
        }
        FetchSessionCache.Context context = sessions.get(call.shard().id())
                .begin(
                        request,
                        call.version(),
                        new FetchSessionCache.Reader(call.owner(), key -> mayRead(call, key)),
                        call.shard().monotonicMs());
        if (context.error() != ErrorCode.NONE) {
            return CompletableFuture.completedFuture(new FetchResponse().errorCode(call.code(context.error())));
        }
        return new DelayedFetch(node, call, request, context, racks, toNearest ? request.rackId() : "").start();
    }

    private boolean mayRead(Call call, FetchTarget.Key key) {
        MetadataImage image = node.metadata().image();
        return (key.topicId().equals(Uuid.ZERO) ? image.topic(key.topic()) : image.topic(key.topicId()))
                .filter(topic -> key.partition() >= 0
                        && key.partition() < topic.partitions().size())
                .filter(topic -> call.rights().has(AclOperation.READ, ResourceType.TOPIC, topic.name()))
                .isPresent();
    }

    private static FetchResponse denial(Call call, FetchRequest request) {
        var response = new FetchResponse();
        for (var topic : request.topics()) {
            var partitions = topic.partitions().stream()
                    .map(asked -> new FetchResponse.PartitionData()
                            .partitionIndex(asked.partition())
                            .errorCode(call.code(ErrorCode.TOPIC_AUTHORIZATION_FAILED))
                            .highWatermark(-1)
                            .records(BufferRecords.EMPTY))
                    .toList();
            response.responses()
                    .add(new FetchResponse.FetchableTopicResponse()
                            .topic(topic.topic())
                            .topicId(topic.topicId())
                            .partitions(partitions));
        }
        return response;
    }
}
