package io.highwater.broker.server.api.fetch;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.PartitionReader;
import java.util.Optional;
import java.util.OptionalInt;

/// Redirects a consumer that specifies its rack to a replica in that rack, so that records cross racks only once.
///
/// Source: KIP-392, `RackAwareReplicaSelector`.
record RackAwareReplicaSelector(MetadataCache metadata, int self) {

    /// Returns the preferred read replica for a consumer in `rack`, or empty if it should stay on this leader.
    OptionalInt nearest(String rack, PartitionReader reader, long offset) {
        if (isIn(rack, self)) {
            return OptionalInt.empty();
        }
        return reader.followersWith(offset).stream()
                .filter(replica -> isIn(rack, replica))
                .mapToInt(replica -> replica)
                .findFirst();
    }

    private boolean isIn(String rack, int node) {
        return Optional.ofNullable(metadata.image().brokers().get(node))
                .flatMap(BrokerImage::rack)
                .filter(rack::equals)
                .isPresent();
    }
}
