package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.AllocateProducerIdsRequest;
import io.highwater.broker.protocol.message.AllocateProducerIdsResponse;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/// Assigns producer ids from blocks that the controller allocates to this node. The rest of a block is lost when the
/// node stops; ids are never reused.
///
/// Thread-safety: [#next] from any thread; the block is owned by one shard.
public final class ProducerIdManager {
    private static final int TIMEOUT_MS = 5_000;

    private final Shard shard;
    private final QuorumController host;
    private final Controller controller;
    private final int nodeId;
    private final LongSupplier brokerEpoch;
    private long next;
    private long end;

    public ProducerIdManager(
            Shard shard, QuorumController host, Controller controller, int nodeId, LongSupplier brokerEpoch) {
        this.shard = shard;
        this.host = host;
        this.controller = controller;
        this.nodeId = nodeId;
        this.brokerEpoch = brokerEpoch;
    }

    /// Returns an unused producer id.
    public CompletionStage<Long> next() {
        return shard.ask(() -> {
            if (next < end) {
                return CompletableFuture.completedFuture(next++);
            }
            var request = new AllocateProducerIdsRequest().brokerId(nodeId).brokerEpoch(brokerEpoch.getAsLong());
            return host.ask(
                            () -> host.decide(image -> controller.allocateProducerIds(image, request)),
                            new PeerRequest<>(
                                    ApiKey.ALLOCATE_PRODUCER_IDS,
                                    AllocateProducerIdsRequest.HIGHEST_VERSION,
                                    request,
                                    AllocateProducerIdsResponse::read,
                                    TIMEOUT_MS))
                    .thenCompose(block -> {
                        if (block.errorCode() != 0) {
                            throw new IllegalStateException(
                                    "the controller gave no producer ids: " + block.errorCode());
                        }
                        if (next >= end) {
                            next = block.producerIdStart();
                            end = block.producerIdStart() + block.producerIdLen();
                        }
                        return next();
                    });
        });
    }
}
