package io.highwater.broker.server.api.fetch;

import io.highwater.broker.protocol.Uuid;
import org.jspecify.annotations.Nullable;

/// What a client wants of one partition.
///
/// @param key         which partition
/// @param offset      of the first record it wants
/// @param maxBytes    how much at most; the first batch may be larger
/// @param leaderEpoch the leader epoch that the client knows; -1 when it does not say
/// @param lastFetchedEpoch epoch of the last record the client has, -1 when it does not say
/// @param logStartOffset where the log of a follower starts; -1 for a consumer
public record FetchTarget(
        Key key, long offset, int maxBytes, int leaderEpoch, int lastFetchedEpoch, long logStartOffset) {
    /// Of a consumer.
    public FetchTarget(Key key, long offset, int maxBytes, int leaderEpoch, int lastFetchedEpoch) {
        this(key, offset, maxBytes, leaderEpoch, lastFetchedEpoch, -1);
    }

    /// A partition the way the request names it: by topic name up to version 12, by topic id from 13.
    public record Key(String topic, Uuid topicId, int partition) {
        /// By hand, because the generated methods are slow until C2 has seen them.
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
