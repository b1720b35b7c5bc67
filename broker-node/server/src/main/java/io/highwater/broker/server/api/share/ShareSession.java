package io.highwater.broker.server.api.share;

import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.core.share.Acknowledgement;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.share.Acquisition;
import io.highwater.broker.server.runtime.share.SharePartitionManager;
import io.highwater.broker.server.runtime.share.ShareReader;
import io.highwater.broker.settings.Settings;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A share session: one member's partitions on this node, and which of them may have records. A partition's shard runs
/// the session's tasks in the order sent: acknowledgements, acquisitions, close.
///
/// Thread-safety: none; owned by [#shard].
final class ShareSession {
    private static final int BYTES = 600;
    private static final int LINK_BYTES = 300;

    private final Node node;
    private final SharePartitionManager partitions;
    private final long id;
    private final String groupId;
    private final Shard shard;
    private final String user;
    private final Consumer<ShareSession> onClose;
    private final Map<SharePartitionKey, Link> links = new LinkedHashMap<>();
    /// The partitions to query next, in order. The others are being queried, or wake the session when they have
    /// records.
    private final SequencedSet<Link> due = new LinkedHashSet<>();

    private @Nullable DelayedShareFetch fetch;
    private int epoch = 1;
    private long bytes;
    private boolean isClosed;

    /// One partition of the session.
    final class Link implements ShareReader {
        private final SharePartitionKey key;
        /// The resolved partition, or null until the first acquisition.
        private @Nullable TopicPartition partition;

        private ErrorCode lastError = ErrorCode.NONE;

        private Link(SharePartitionKey key) {
            this.key = key;
        }

        @Override
        public SharePartitionKey key() {
            return key;
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public void wake() {
            shard.execute(() -> {
                makeDue();
                if (fetch != null) {
                    fetch.proceed();
                }
            });
        }

        void makeDue() {
            if (equals(links.get(key))) {
                due.add(this);
            }
        }

        /// Whether to respond immediately. A repeated error must not end the wait, because the client never
        /// removes a partition that it has named only in an acknowledgement.
        boolean isUrgent(Acquisition acquisition) {
            boolean isNewError = acquisition.error() != ErrorCode.NONE && acquisition.error() != lastError;
            lastError = acquisition.error();
            return isNewError || acquisition.records().isPresent();
        }

        void takeLastTurn() {
            due.remove(this);
            makeDue();
        }

        /// Acquires records from the partition. May complete on any shard.
        CompletionStage<Acquisition> acquire(Call call, Acquisition.Params params) {
            return at(call, key, Acquisition::failed, found -> {
                partition = found;
                return CompletableFuture.supplyAsync(
                        () -> partitions.acquire(found, this, params),
                        node.shards().of(found));
            });
        }

        private void leave(OptionalLong endedSession) {
            TopicPartition asked = partition;
            due.remove(this);
            if (asked != null) {
                node.shards().of(asked).execute(() -> partitions.leave(asked, this, endedSession));
            }
        }
    }

    /// @param id identifies the holder of the session's record locks; never reused
    ShareSession(Node node, long id, String groupId, Call opening, Consumer<ShareSession> onClose) {
        this.node = node;
        this.partitions = node.groups().shareGroups().partitions();
        this.id = id;
        this.groupId = groupId;
        this.shard = opening.shard();
        this.user = opening.owner();
        this.onClose = onClose;
    }

    long id() {
        return id;
    }

    Shard shard() {
        return shard;
    }

    SharePartitionKey key(Uuid topicId, int partition) {
        return new SharePartitionKey(groupId, topicId, partition);
    }

    int lockMs() {
        return node.groups().shareGroups().configs().get(groupId, Settings.SHARE_LOCK_MS);
    }

    /// Checks and advances the session epoch, and completes a fetch that is still waiting.
    ErrorCode advance(int claimed) {
        if (isClosed) {
            return ErrorCode.SHARE_SESSION_NOT_FOUND;
        }
        if (claimed != epoch && claimed != ShareSessionCache.CLOSE) {
            return ErrorCode.INVALID_SHARE_SESSION_EPOCH;
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        serve(null);
        return ErrorCode.NONE;
    }

    /// Adds partitions, then removes others. Closes the session and returns false if its memory budget is full.
    boolean update(Set<SharePartitionKey> added, Stream<SharePartitionKey> forgotten) {
        long count = links.size()
                + added.stream().filter(key -> !links.containsKey(key)).count();
        long needed = BYTES + 2L * groupId.length() + LINK_BYTES * count;
        if (!partitions.sessionMemory().tryTake(user, needed - bytes)) {
            close();
            return false;
        }
        bytes = needed;
        added.forEach(key -> links.computeIfAbsent(key, Link::new).makeDue());
        forgotten.map(links::remove).filter(Objects::nonNull).forEach(link -> link.leave(OptionalLong.empty()));
        return true;
    }

    /// Completes on the session's shard with each partition's result, once the accepted changes are stored.
    CompletionStage<Map<SharePartitionKey, ErrorCode>> acknowledge(
            Call call, Map<SharePartitionKey, List<Acknowledgement>> all, boolean mayRenew) {
        return ScatterGather.gather(
                        shard,
                        List.copyOf(all.entrySet()),
                        _ -> shard,
                        one -> acknowledge(call, one.getKey(), one.getValue(), mayRenew)
                                .thenApply(error -> Map.entry(one.getKey(), error)))
                .thenApply(outcomes -> {
                    var errors = new LinkedHashMap<SharePartitionKey, ErrorCode>();
                    outcomes.forEach(one -> errors.put(one.getKey(), one.getValue()));
                    return errors;
                });
    }

    private CompletionStage<ErrorCode> acknowledge(
            Call call, SharePartitionKey key, List<Acknowledgement> some, boolean mayRenew) {
        if (some.isEmpty()) {
            return CompletableFuture.completedFuture(ErrorCode.NONE);
        }
        if (!Acknowledgement.areWellFormed(some, mayRenew)) {
            return CompletableFuture.completedFuture(ErrorCode.INVALID_REQUEST);
        }
        return at(
                call,
                key,
                error -> error,
                found -> node.shards().of(found).ask(() -> partitions.acknowledge(found, key, id, some)));
    }

    private <T> CompletionStage<T> at(
            Call call,
            SharePartitionKey key,
            Function<ErrorCode, T> refusal,
            Function<TopicPartition, CompletionStage<T>> question) {
        Optional<String> topic = call.topicName(node.metadata(), key.topicId());
        if (topic.isEmpty()) {
            return CompletableFuture.completedFuture(refusal.apply(ErrorCode.UNKNOWN_TOPIC_ID));
        }
        return call.may(READ, TOPIC, topic.get())
                ? question.apply(new TopicPartition(topic.get(), key.partition()))
                : CompletableFuture.completedFuture(refusal.apply(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    }

    // --- called by the session's fetch

    /// Sets the fetch to wake when a partition has records, and stops the previous one.
    void serve(@Nullable DelayedShareFetch next) {
        DelayedShareFetch before = fetch;
        fetch = next;
        if (before != null) {
            before.stop();
        }
    }

    void answered(DelayedShareFetch ended) {
        if (ended.equals(fetch)) {
            fetch = null;
        }
    }

    boolean isEmpty() {
        return links.isEmpty();
    }

    Optional<Link> takeDue() {
        return due.isEmpty() ? Optional.empty() : Optional.of(due.removeFirst());
    }

    void makeAllDue() {
        due.addAll(links.values());
    }

    /// Closes the session and releases its acquired records.
    void close() {
        if (!isClosed) {
            isClosed = true;
            onClose.accept(this);
            links.values().forEach(link -> link.leave(OptionalLong.of(id)));
            links.clear();
            partitions.sessionMemory().add(user, -bytes);
            serve(null);
        }
    }
}
