package io.highwater.broker.server.api.fetch;

import io.highwater.broker.core.controller.security.Acls;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.server.runtime.partition.FetchWaiter;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// An incremental fetch session: a client's partitions and the state last sent to it. Requests and responses contain
/// only the partitions that changed. An idle partition is not read again until it reports a change, so the cost of a
/// fetch depends on the new data, not on the number of assigned partitions.
///
/// A sessionless request gets a session that is already closed.
///
/// Thread-safety: owned by one shard; partitions report changes from their own shards. Source: KIP-227.
final class FetchSession {
    static final int NO_ID = 0;
    private static final int UNKNOWN = -1;

    private final Executor shard;
    private final boolean byTopicId;
    private final Map<FetchTarget.Key, Entry> entries = new LinkedHashMap<>();

    /// The partitions to read next, least recently served first.
    private final SequencedSet<Entry> due = new LinkedHashSet<>();

    private int id;
    private int nextEpoch = 1;
    private long lastUsedMs;
    private @Nullable Acls acls;

    /// The fetch request in progress.
    private @Nullable FetchWaiter fetch;

    /// The state of one partition in the session.
    final class Entry implements FetchWaiter {
        private FetchTarget target;
        private long highWatermark = UNKNOWN;
        private long logStartOffset = UNKNOWN;
        private volatile @Nullable Partition parkedAt;
        private boolean isForgotten;

        private Entry(FetchTarget target) {
            this.target = target;
        }

        FetchTarget target() {
            return target;
        }

        /// Registers for the partition's next change. Runs on its shard, while the request waits for the read.
        void parkAt(Partition partition) {
            partition.fetches().park(this);
            parkedAt = partition;
        }

        @Override
        public void wake() {
            // An abandoned session must not keep a deleted partition in memory.
            parkedAt = null;
            shard.execute(() -> {
                if (!isForgotten) {
                    due.add(this);
                }
                if (fetch != null) {
                    fetch.wake();
                }
            });
        }

        /// Moves the partition to the end of the read queue.
        void readAgain() {
            due.addLast(this);
        }

        /// Whether the partition must be included in the response. Records the offsets as sent.
        boolean isNews(FetchResponse.PartitionData data) {
            boolean failed =
                    data.errorCode() != 0 || data.divergingEpoch().endOffset() >= 0 || data.preferredReadReplica() >= 0;
            boolean hasRecords = data.records() != null && data.records().sizeInBytes() > 0;
            boolean moved = highWatermark != data.highWatermark() || logStartOffset != data.logStartOffset();
            highWatermark = failed ? UNKNOWN : data.highWatermark();
            logStartOffset = failed ? UNKNOWN : data.logStartOffset();
            return failed || hasRecords || moved;
        }
    }

    /// @param shard runs a task on the owning shard, immediately if called from it
    FetchSession(Executor shard, int id, boolean byTopicId, long nowMs) {
        this.shard = shard;
        this.id = id;
        this.byTopicId = byTopicId;
        this.lastUsedMs = nowMs;
    }

    /// Returns the session id, or [#NO_ID] once the session is closed.
    int id() {
        return id;
    }

    boolean isByTopicId() {
        return byTopicId;
    }

    int size() {
        return entries.size();
    }

    boolean has(FetchTarget.Key key) {
        return entries.containsKey(key);
    }

    long lastUsedMs() {
        return lastUsedMs;
    }

    /// Advances the epoch, or returns false if `epoch` is not the expected one or a fetch is in progress.
    boolean advance(int epoch, long nowMs) {
        if (epoch != nextEpoch || fetch != null) {
            return false;
        }
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        lastUsedMs = nowMs;
        return true;
    }

    /// Applies the request's added, changed and forgotten partitions.
    void update(List<FetchTarget> changed, List<FetchRequest.ForgottenTopic> forgotten) {
        for (FetchTarget target : changed) {
            Entry entry = entries.computeIfAbsent(target.key(), _ -> new Entry(target));
            entry.target = target;
            due.add(entry);
        }
        for (FetchRequest.ForgottenTopic topic : forgotten) {
            forget(topic.partitions().stream()
                    .map(partition -> new FetchTarget.Key(topic.topic(), topic.topicId(), partition))
                    .toList());
        }
    }

    private void forget(List<FetchTarget.Key> keys) {
        var unparking = new LinkedHashMap<Shard, List<Runnable>>();
        for (FetchTarget.Key key : keys) {
            Entry entry = entries.remove(key);
            if (entry == null) {
                continue;
            }
            entry.isForgotten = true;
            due.remove(entry);
            Partition partition = entry.parkedAt;
            if (partition != null) {
                unparking
                        .computeIfAbsent(partition.shard(), _ -> new ArrayList<>())
                        .add(() -> partition.fetches().unpark(entry));
            }
        }
        unparking.forEach((owner, steps) -> owner.run(() -> steps.forEach(Runnable::run)));
    }

    /// Wakes `request` on each change, until [#answered]. If the ACLs have changed, all partitions are reread.
    @SuppressWarnings("ReferenceEquality") // an unchanged image is the same object
    void serve(FetchWaiter request, Acls currentAcls) {
        fetch = request;
        if (acls != currentAcls) {
            acls = currentAcls;
            due.addAll(entries.values());
        }
    }

    boolean hasDue() {
        return !due.isEmpty();
    }

    /// Removes and returns the partitions to read. The caller must park or requeue each.
    List<Entry> takeDue() {
        var taken = new ArrayList<Entry>(due.size());
        // Remove one by one: the cost of clear() depends on the largest size that the set has had.
        while (!due.isEmpty()) {
            taken.add(due.removeFirst());
        }
        return taken;
    }

    void answered() {
        fetch = null;
        if (id == NO_ID) {
            close();
        }
    }

    /// Closes the session. A fetch in progress still gets its response.
    void close() {
        id = NO_ID;
        if (fetch == null) {
            forget(List.copyOf(entries.keySet()));
        }
    }
}
