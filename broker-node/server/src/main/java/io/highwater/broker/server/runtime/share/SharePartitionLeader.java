package io.highwater.broker.server.runtime.share;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.share.Acknowledgement;
import io.highwater.broker.core.share.DeadLetter;
import io.highwater.broker.core.share.DeliverySettings;
import io.highwater.broker.core.share.SharePartition;
import io.highwater.broker.core.share.state.SharePartitionKey;
import io.highwater.broker.core.share.state.ShareState;
import io.highwater.broker.core.share.state.StateRequest;
import io.highwater.broker.core.share.state.StateResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.partition.FetchWaiter;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.settings.Settings;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs one share partition for one leader epoch, with its log, readers, timer and persisted state.
///
/// The file's sections are: loading, readers, follow-up to changes, persistence, dead letters, closing.
///
/// Thread-safety: none; owned by the shard of its partition.
final class SharePartitionLeader implements FetchWaiter {
    private static final long RETRY_MS = 500;
    /// The idle time after which the state is written again, to detect an offset reset: no message announces one,
    /// and a session can outlast it. The write is fenced after a reset, and otherwise appends nothing.
    private static final long PROBE_MS = 3_000;

    /// Records that may be in flight even when their memory budget is exhausted, so that no group stalls.
    private static final int CRAMPED_RECORDS = 5;

    private static final int BYTES = 1_000 + CRAMPED_RECORDS * SharePartition.RECORD_BYTES;
    private static final int DEAD_LETTERS_AT_ONCE = 500;

    private final SharePartitionKey key;
    private final Partition partition;
    private final Shard shard;
    private final int leaderEpoch;
    private final String owner;
    private final Context around;
    private final Supplier<DeliverySettings> settings;
    private final Runnable onEnd;
    private final Alarm alarm;
    private final Set<ShareReader> readers = new HashSet<>();
    private final Set<ShareReader> parked = new LinkedHashSet<>();

    /// The share partition; null until it is loaded, and after it has ended.
    private @Nullable SharePartition share;
    /// The result of the state write in progress, or else of the last one.
    private CompletableFuture<ErrorCode> lastWrite = CompletableFuture.completedFuture(ErrorCode.NONE);

    private CompletableFuture<ErrorCode> nextWrite = new CompletableFuture<>();
    private boolean isWriting;
    private boolean isFailing;
    private boolean isSendingDeadLetters;
    private boolean hasEnded;
    private long lockBytes;
    private long probeAtMs;
    /// An `earliest` start offset, persisted only with the first change, so that tools show the same as on Kafka.
    private long unstoredStart = ShareState.UNKNOWN;

    /// The resources that all share partitions of a node use.
    record Context(
            ShareConfigs configs,
            ShareStatePersister states,
            DeadLetterWriter deadLetters,
            Budget sessions,
            Budget locks,
            RateLimitedLogger warnings) {}

    /// @param owner the user that the memory is charged to
    SharePartitionLeader(SharePartitionKey key, Partition partition, String owner, Context around, Runnable onEnd) {
        this.key = key;
        this.partition = partition;
        this.shard = partition.shard();
        this.leaderEpoch = partition.leaderEpoch();
        this.owner = owner;
        this.around = around;
        this.settings = around.configs.delivery(key.groupId());
        this.onEnd = onEnd;
        this.alarm = new Alarm(shard, () -> change(this::onTime));
    }

    /// Returns the heap size of a share partition without its in-flight records, in bytes.
    static long bytes(SharePartitionKey key) {
        return BYTES + 2L * key.groupId().length();
    }

    // --- loading

    void start() {
        around.sessions.add(owner, bytes(key));
        partition.fetches().park(this);
        load();
    }

    private void load() {
        ask(new StateRequest.Read(leaderEpoch), read -> {
            if (read.error() != ErrorCode.NONE) {
                loadLater(read.error());
            } else if (read.state().startOffset() < 0) {
                decideStart(read.state());
            } else {
                loaded(read.state());
            }
        });
    }

    /// Determines the start offset. One that depends on the time is persisted immediately, because the next leader
    /// would choose a later one, and lose the records in between.
    private void decideStart(ShareState read) {
        String reset = around.configs.get(key.groupId(), Settings.SHARE_OFFSET_RESET);
        ShareLogReader.findStart(
                partition,
                reset,
                readsCommitted(),
                offset -> startWith(new ShareState(read.stateEpoch(), leaderEpoch, offset, 0, List.of()), reset),
                this::loadLater);
    }

    private void startWith(ShareState first, String reset) {
        if (hasEnded) {
            return;
        }
        if (reset.equals("earliest")) {
            unstoredStart = first.startOffset();
            loaded(first);
            return;
        }
        ask(new StateRequest.Write(first), written -> {
            if (written.error() == ErrorCode.NONE) {
                loaded(first);
            } else {
                loadLater(written.error());
            }
        });
    }

    private void loadLater(ErrorCode error) {
        complain(
                error == ErrorCode.INVALID_REQUEST
                        ? "the group has no state there; reset its offsets"
                        : "its state cannot be read: " + error.message());
        shard.schedule(RETRY_MS, this::load);
    }

    private void loaded(ShareState state) {
        share = new SharePartition(state, settings);
        probeAtMs = shard.monotonicMs() + PROBE_MS;
        if (share.endOffset() > partition.nextOffset()) {
            complain("the group is at offset %s, beyond the end of the log; reset its offsets"
                    .formatted(share.endOffset()));
        }
        sendDeadLetters(dueDeadLetters(share));
        changed();
    }

    // --- readers

    Acquisition acquire(ShareReader reader, Acquisition.Params params) {
        if (readers.add(reader) && share != null) {
            // Probe immediately for a new member, instead of waiting for the timer.
            share.storeAgain();
            whenStored().thenRun(reader::wake);
            return Acquisition.NOTHING;
        }
        Acquisition found = share == null
                ? Acquisition.NOTHING
                : new ShareLogReader(partition, share, readsCommitted(), room()).acquire(params);
        if (found.mayHaveMore()) {
            changed();
        } else {
            parked.add(reader);
            settle();
        }
        return found;
    }

    CompletionStage<ErrorCode> acknowledge(long session, List<Acknowledgement> all) {
        ErrorCode refusal =
                share == null ? ErrorCode.INVALID_RECORD_STATE : share.acknowledge(session, all, shard.monotonicMs());
        return refusal == ErrorCode.NONE ? whenStored() : CompletableFuture.completedFuture(refusal);
    }

    void leave(ShareReader reader, OptionalLong endedSession) {
        readers.remove(reader);
        parked.remove(reader);
        change(loaded -> endedSession.ifPresent(loaded::release));
    }

    /// Called when the log has more records, or the leadership has ended.
    @Override
    public void wake() {
        if (partition.reader().checkLeader(leaderEpoch) != ErrorCode.NONE) {
            end();
        } else if (!hasEnded) {
            partition.fetches().park(this);
            offer();
        }
    }

    /// Wakes the parked readers if records can be acquired.
    private void offer() {
        if (!parked.isEmpty()
                && share != null
                && share.nextOffset(room()) < partition.reader().end(readsCommitted())) {
            wakeReaders();
        }
    }

    private void wakeReaders() {
        parked.forEach(ShareReader::wake);
        parked.clear();
    }

    /// Returns how many new records may be acquired; 0 while state writes fail, because all might be redelivered.
    private int room() {
        if (isFailing) {
            return 0;
        }
        int most = 2 * settings.get().maxLocks();
        return around.locks.admits(owner, (long) most * SharePartition.RECORD_BYTES - lockBytes)
                ? most
                : Math.clamp(CRAMPED_RECORDS - lockBytes / SharePartition.RECORD_BYTES, 0, most);
    }

    private boolean readsCommitted() {
        return around.configs.readsCommitted(key.groupId());
    }

    // --- follow-up to changes

    private void change(Consumer<SharePartition> step) {
        if (share != null) {
            step.accept(share);
        }
        changed();
    }

    private void changed() {
        settle();
        offer();
    }

    /// Updates the memory usage, persists changes, sets the timer, and ends this leader if it is unused.
    private void settle() {
        long dueMs = SharePartition.NONE;
        if (share != null) {
            charge(share.bytes());
            store(share);
        }
        // Checked again: a state write that fails the disk ends this leader before it returns.
        if (share != null) {
            dueMs = share.nextDueMs();
            alarm.ringBy(Math.min(dueMs, probeAtMs));
        }
        if (dueMs == SharePartition.NONE && readers.isEmpty() && !isWriting && !isSendingDeadLetters) {
            end();
        }
    }

    private void onTime(SharePartition loaded) {
        long nowMs = shard.monotonicMs();
        loaded.expire(nowMs);
        if (nowMs >= probeAtMs) {
            probeAtMs = nowMs + PROBE_MS;
            loaded.storeAgain();
        }
    }

    private void charge(long bytes) {
        around.locks.add(owner, bytes - lockBytes);
        lockBytes = bytes;
    }

    // --- persistence

    /// Calls [#changed], and completes when all changes so far are persisted or the write has failed.
    private CompletionStage<ErrorCode> whenStored() {
        changed();
        return share != null && share.hasChanged() ? nextWrite : lastWrite;
    }

    /// Persists the state, one write at a time. Changes during a write are batched into the next.
    private void store(SharePartition loaded) {
        if (isWriting || !loaded.hasChanged()) {
            return;
        }
        isWriting = true;
        probeAtMs = shard.monotonicMs() + PROBE_MS;
        lastWrite = nextWrite;
        nextWrite = new CompletableFuture<>();
        List<DeadLetter> givenUp = isSendingDeadLetters ? List.of() : dueDeadLetters(loaded);
        ShareState change = loaded.takeChange();
        boolean isUntouched =
                change.startOffset() == unstoredStart && change.batches().isEmpty();
        ask(new StateRequest.Write(isUntouched ? change.onlyEpochs() : change), result -> {
            switch (result.error()) {
                case NONE -> stored(givenUp);
                case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, INVALID_REQUEST -> end();
                default -> storeLater(result.error());
            }
        });
    }

    private void stored(List<DeadLetter> givenUp) {
        lastWrite.complete(ErrorCode.NONE);
        isWriting = false;
        isFailing = false;
        sendDeadLetters(givenUp);
        changed();
    }

    private void storeLater(ErrorCode error) {
        complain("its state cannot be written: " + error.message());
        isFailing = true;
        lastWrite.complete(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        shard.schedule(RETRY_MS, () -> {
            isWriting = false;
            change(SharePartition::storeAgain);
        });
    }

    private void ask(StateRequest request, Consumer<StateResult> then) {
        around.states.ask(shard, key, request, () -> !hasEnded).thenAccept(result -> {
            if (!hasEnded) {
                then.accept(result);
            }
        });
    }

    // --- dead letters

    long waitingDeadLetters() {
        return share == null ? 0 : share.deadLetters().count();
    }

    private static List<DeadLetter> dueDeadLetters(SharePartition loaded) {
        return loaded.deadLetters().limit(DEAD_LETTERS_AT_ONCE).toList();
    }

    /// Sends dead letters, only for records persisted as undeliverable, so that none is redelivered afterwards.
    /// Each round ends with a state write, which triggers the next round.
    private void sendDeadLetters(List<DeadLetter> givenUp) {
        if (givenUp.isEmpty()) {
            return;
        }
        isSendingDeadLetters = true;
        around.deadLetters
                .send(key.groupId(), partition, givenUp)
                .thenAccept(count -> shard.schedule(count == 0 ? RETRY_MS : 0, () -> {
                    isSendingDeadLetters = false;
                    change(loaded -> {
                        givenUp.subList(0, count).forEach(loaded::archive);
                        loaded.storeAgain();
                    });
                }));
    }

    // --- closing

    private void end() {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        share = null;
        onEnd.run();
        partition.fetches().unpark(this);
        alarm.cancel();
        charge(0);
        around.sessions.add(owner, -bytes(key));
        wakeReaders();
        lastWrite.complete(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        nextWrite.complete(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    private void complain(String reason) {
        around.warnings
                .about(key.groupId(), shard)
                .addKeyValue("partition", partition.id())
                .log("a share partition waits: {}", reason);
    }
}
