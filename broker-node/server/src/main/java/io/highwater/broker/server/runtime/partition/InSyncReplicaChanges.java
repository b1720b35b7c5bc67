package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.ReplicationEffect;
import io.highwater.broker.core.replication.ReplicationEvent;
import java.util.concurrent.CompletionStage;

/// Sends the ISR changes that this node's leaders propose to the controller.
@FunctionalInterface
public interface InSyncReplicaChanges {
    /// Proposes an ISR change, and retries until there is a response. Completes on the partition's shard only if
    /// the controller rejects it; an accepted or superseded proposal shows in the metadata image instead.
    CompletionStage<ReplicationEvent.Refused> propose(Partition partition, ReplicationEffect.Propose proposal);
}
