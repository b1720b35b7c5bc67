package io.highwater.broker.server.runtime.group;

import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.core.group.GroupEffect;
import io.highwater.broker.core.group.GroupRecord;
import io.highwater.broker.core.group.GroupRecordCodec;
import io.highwater.broker.core.group.GroupTimer;
import io.highwater.broker.core.group.RequestContext;
import io.highwater.broker.core.group.share.StateChange;
import io.highwater.broker.core.transaction.TxnMarker;
import io.highwater.broker.log.producer.TransactionMarker;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.coordinator.CoordinatorLoader;
import io.highwater.broker.server.runtime.coordinator.CoordinatorShard;
import io.highwater.broker.server.runtime.coordinator.OwnerHeader;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.TransactionGate;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.share.ShareStatePersister;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one group coordinator: appends its records, sends its responses, and schedules its timers.
///
/// Thread-safety: none; owned by the shard of its partition.
final class GroupCoordinatorShard implements CoordinatorShard {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCoordinatorShard.class);
    private static final long METADATA_POLL_MS = 5;

    private final Partition partition;
    private final GroupCoordinator coordinator;
    private final Shard shard;
    private final Background background;
    private final MetadataCache metadata;
    private final ShareStatePersister shareStates;
    private final TransactionGate transactions;

    private final Map<Long, CompletableFuture<Message>> owed = new HashMap<>();
    private final Map<GroupTimer, Shard.Timer> timers = new HashMap<>();
    private final ArrayDeque<GroupEffect> effects = new ArrayDeque<>();
    private boolean carryingOut;
    private long lastToken;
    private State state = State.LOADING;

    /// The lifecycle state of the coordinator.
    enum State {
        /// The log is being replayed.
        LOADING,
        /// Requests are served.
        ACTIVE,
        /// The log could not be replayed, or this node no longer leads the partition.
        RESIGNED
    }

    GroupCoordinatorShard(
            Partition partition,
            GroupCoordinator coordinator,
            Background background,
            MetadataCache metadata,
            ShareStatePersister shareStates) {
        this.partition = partition;
        this.coordinator = coordinator;
        this.shard = partition.shard();
        this.background = background;
        this.metadata = metadata;
        this.shareStates = shareStates;
        this.transactions = partition.leading().orElseThrow().transactions();
    }

    @Override
    public ErrorCode unavailability() {
        return switch (state) {
            case LOADING -> ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
            case ACTIVE -> ErrorCode.NONE;
            case RESIGNED -> ErrorCode.NOT_COORDINATOR;
        };
    }

    GroupCoordinator coordinator() {
        return coordinator;
    }

    CompletionStage<Message> ask(GroupOperation question, GroupCoordinatorService.Requester requester) {
        long token = ++lastToken;
        var answer = new CompletableFuture<Message>();
        owed.put(token, answer);
        carryOut(question.ask(
                coordinator,
                new RequestContext(
                        token, requester.version(), requester.clientId(), requester.clientHost(), requester.user()),
                shard.monotonicMs()));
        return answer;
    }

    TransactionGate transactions() {
        return transactions;
    }

    /// Writes a marker, which commits or discards the offsets of its transaction.
    CompletionStage<ErrorCode> endTransaction(TxnMarker marker, int coordinatorEpoch) {
        return transactions.end(marker, coordinatorEpoch).thenApply(error -> {
            if (error == ErrorCode.NONE) {
                coordinator.onTransactionEnded(marker.producer().id(), marker.commits());
            }
            return error;
        });
    }

    @Override
    public void load() {
        new CoordinatorLoader<>(partition, background, Batch::of, this::replay)
                .run()
                .thenRun(this::loaded)
                .exceptionally(error -> {
                    LOG.atError()
                            .addKeyValue("partition", partition.id())
                            .setCause(error)
                            .log("a group coordinator could not be loaded; its groups are not served");
                    partition.stall().begin("its group coordinator could not be loaded: " + error.getMessage());
                    resign();
                    return null;
                });
    }

    /// A decoded batch of the offsets partition.
    ///
    /// @param producerId the producer id of its transaction; negative if it is not transactional
    private record Batch(long producerId, List<GroupRecord> records, Optional<TransactionMarker> marker) {
        static Batch of(RecordBatch batch) {
            return new Batch(
                    batch.isTransactional() ? batch.producerId() : ProducerIdAndEpoch.NONE.id(),
                    CoordinatorLoader.records(batch, GroupRecordCodec::read, GroupRecord::ownedBy),
                    batch.isControl() ? TransactionMarker.of(batch) : Optional.empty());
        }
    }

    private void replay(Batch batch) {
        if (state != State.LOADING) {
            return;
        }
        batch.records().forEach(record -> coordinator.replay(record, batch.producerId()));
        batch.marker().ifPresent(marker -> coordinator.onTransactionEnded(batch.producerId(), marker.commits()));
    }

    /// Activates the coordinator once the image with its leader epoch is published, which happens just after it
    /// becomes leader. An older image may lack topics, whose offsets would be mistaken for those of deleted topics.
    private void loaded() {
        if (state != State.LOADING) {
            return;
        }
        if (metadata.partition(partition.id())
                .filter(known -> known.leaderEpoch() >= partition.leaderEpoch())
                .isEmpty()) {
            shard.schedule(METADATA_POLL_MS, this::loaded);
            return;
        }
        state = State.ACTIVE;
        carryOut(coordinator.onLoaded(shard.monotonicMs()));
        topicsDeleted(coordinator.missingTopics());
    }

    @Override
    public void resign() {
        if (state != State.RESIGNED) {
            state = State.RESIGNED;
            carryOut(coordinator.onResigned(shard.monotonicMs()));
            timers.values().forEach(Shard.Timer::cancel);
            timers.clear();
        }
    }

    void regexResolved(String groupId, String regex, List<String> topics, long version) {
        carryOut(coordinator.onRegexResolved(groupId, regex, topics, version, shard.monotonicMs()));
    }

    void topicsDeleted(List<String> topics) {
        if (state == State.ACTIVE) {
            carryOut(coordinator.onTopicsDeleted(topics, shard.monotonicMs()));
        }
    }

    /// Executes effects in order. Those that arise meanwhile are queued, which preserves the coordinator's order.
    private void carryOut(List<GroupEffect> more) {
        effects.addAll(more);
        if (carryingOut) {
            return;
        }
        carryingOut = true;
        try {
            while (!effects.isEmpty()) {
                carryOut(effects.removeFirst());
            }
        } finally {
            carryingOut = false;
        }
        coordinator.takeStateChanges().forEach(this::carryOut);
    }

    private void carryOut(StateChange change) {
        shareStates.change(shard, change, () -> state == State.ACTIVE).thenAccept(error -> {
            if (state == State.ACTIVE) {
                carryOut(coordinator.onStateChanged(change, error, shard.monotonicMs()));
            }
        });
    }

    private void carryOut(GroupEffect effect) {
        switch (effect) {
            case GroupEffect.Append append -> append(append.appendId(), batch(append.records(), append.producer()));
            case GroupEffect.Reply(long token, Message response) -> {
                CompletableFuture<Message> answer = owed.remove(token);
                if (answer != null) {
                    answer.complete(response);
                }
            }
            case GroupEffect.ScheduleTimer(GroupTimer timer, long atMs) -> schedule(timer, atMs);
            case GroupEffect.CancelTimer(GroupTimer timer) -> cancel(timer);
        }
    }

    private void append(long appendId, ByteBuf batch) {
        partition.appendInternal(batch).whenComplete((outcome, error) -> {
            batch.release();
            appended(appendId, error == null ? outcome.error() : ErrorCode.UNKNOWN_SERVER_ERROR);
        });
    }

    private void appended(long appendId, ErrorCode error) {
        if (state != State.ACTIVE) {
            return;
        }
        carryOut(
                error == ErrorCode.NONE
                        ? coordinator.onAppended(appendId, shard.monotonicMs())
                        : coordinator.onAppendFailed(appendId, error, shard.monotonicMs()));
    }

    private ByteBuf batch(List<GroupRecord> records, ProducerIdAndEpoch producer) {
        var builder = new RecordBatchBuilder(Compression.NONE);
        if (!producer.equals(ProducerIdAndEpoch.NONE)) {
            builder.producer(producer.id(), producer.epoch(), 0).transactional();
        }
        for (GroupRecord record : records) {
            OwnerHeader.append(
                    builder,
                    shard.nowMs(),
                    GroupRecordCodec.keyBytes(record),
                    GroupRecordCodec.valueBytes(record),
                    record.owner());
        }
        return builder.build(ByteBufAllocator.DEFAULT);
    }

    private void schedule(GroupTimer timer, long atMs) {
        cancel(timer);
        timers.put(timer, shard.schedule(atMs - shard.monotonicMs(), () -> {
            timers.remove(timer);
            if (state == State.ACTIVE) {
                carryOut(coordinator.onTimer(timer, shard.monotonicMs()));
            }
        }));
    }

    private void cancel(GroupTimer timer) {
        Shard.Timer scheduled = timers.remove(timer);
        if (scheduled != null) {
            scheduled.cancel();
        }
    }
}
