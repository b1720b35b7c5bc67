package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.replication.ReplicationEffect;
import io.highwater.broker.core.replication.ReplicationEvent;
import java.util.concurrent.CompletionStage;

/// Sends the ISR changes that this node's leaders propose to the controller.
@FunctionalInterface
public interface InSyncReplicaChanges {
    /// Completes on the partition's shard when the controller refuses. When it accepts, or has decided something
    /// else meanwhile, this does not complete: the image brings the news. A request without an answer is
    /// repeated until there is one.
    CompletionStage<ReplicationEvent.Refused> propose(Partition partition, ReplicationEffect.Propose proposal);
}
