package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.AlterPartitionRequest;
import io.highwater.broker.protocol.message.AlterPartitionResponse;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest;
import io.highwater.broker.protocol.message.AssignReplicasToDirsResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Sends this node's requests about its replicas to the active controller, whether it is local or remote.
public final class ReplicaDecisions {
    private static final short ALTER_VERSION = 3;
    private static final int TIMEOUT_MS = 5_000;

    private final QuorumController host;
    private final Controller controller;

    public ReplicaDecisions(QuorumController host, Controller controller) {
        this.host = host;
        this.controller = controller;
    }

    /// Requests an ISR change.
    public CompletionStage<AlterPartitionResponse> alterPartition(AlterPartitionRequest request) {
        return ask(
                image -> controller.alterPartition(image, request, ALTER_VERSION),
                new PeerRequest<>(
                        ApiKey.ALTER_PARTITION, ALTER_VERSION, request, AlterPartitionResponse::read, TIMEOUT_MS));
    }

    /// Reports the log directories of this node's replicas.
    public CompletionStage<AssignReplicasToDirsResponse> assignReplicas(AssignReplicasToDirsRequest request) {
        return ask(
                image -> LostReplicas.decide(controller, image, request),
                new PeerRequest<>(
                        ApiKey.ASSIGN_REPLICAS_TO_DIRS,
                        (short) 0,
                        request,
                        AssignReplicasToDirsResponse::read,
                        TIMEOUT_MS));
    }

    private <R extends Message> CompletionStage<R> ask(
            Function<MetadataImage, ControllerResult<R>> here, PeerRequest<R> there) {
        return host.ask(() -> host.decide(here), there);
    }
}
