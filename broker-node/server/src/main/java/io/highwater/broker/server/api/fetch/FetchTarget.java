package io.highwater.broker.server.api.fetch;

import io.highwater.broker.protocol.Uuid;
import org.jspecify.annotations.Nullable;

/// The fetch parameters for one partition.
///
/// @param offset the offset of the first record to return
/// @param maxBytes the size limit, which the first batch may exceed
/// @param leaderEpoch the client's current leader epoch; -1 if not specified
/// @param lastFetchedEpoch the epoch of the client's last record; -1 if not specified
/// @param logStartOffset the follower's log start offset; -1 for a consumer
public record FetchTarget(
        Key key, long offset, int maxBytes, int leaderEpoch, int lastFetchedEpoch, long logStartOffset) {
    /// Creates the target of a consumer, which has no log start offset.
    public FetchTarget(Key key, long offset, int maxBytes, int leaderEpoch, int lastFetchedEpoch) {
        this(key, offset, maxBytes, leaderEpoch, lastFetchedEpoch, -1);
    }

    /// A partition as identified in the request: by topic name up to version 12, by topic id from 13.
    public record Key(String topic, Uuid topicId, int partition) {
        /// Handwritten, because a record's generated methods are slow until C2 has compiled them.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that
                    && partition == that.partition
                    && topicId.equals(that.topicId)
                    && topic.equals(that.topic);
        }

        @Override
        public int hashCode() {
            return 31 * (topic.hashCode() ^ topicId.hashCode()) + partition;
        }
    }
}
