package io.highwater.broker.core.share.state;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Manages the share-partition states in one partition of `__share_group_state`. They always reflect the records of the
/// local log: [#decide] changes nothing, and the host calls [#replay] for each record that it has appended.
///
/// Thread-safety: none; owned by the partition's shard.
public final class ShareCoordinator {
    /// Heap overhead of a state in bytes, excluding its batches and its group id.
    private static final int STATE_BYTES = 250;

    private static final int BATCH_BYTES = 36;
    /// The number of batches that are stored even when memory is full, so that a healthy group can make progress.
    private static final int FREE_BATCHES = 16;

    private final Map<SharePartitionKey, Stored> states = new LinkedHashMap<>();
    private final Budget memory;
    private final UnaryOperator<String> ownerOfGroup;

    private record Stored(int snapshotEpoch, ShareState state, String owner) {}

    /// A result and the record to append. The result may be sent once the log, including the record, is committed.
    public record Decision(StateResult result, Optional<StateRecord> record) {}

    /// Creates a coordinator that charges all groups to a single owner.
    public ShareCoordinator(Budget memory) {
        this(memory, _ -> Budget.ANONYMOUS);
    }

    /// @param ownerOfGroup maps a group id to the owner whose memory share is charged
    public ShareCoordinator(Budget memory, UnaryOperator<String> ownerOfGroup) {
        this.ownerOfGroup = ownerOfGroup;
        this.memory = memory;
    }

    public Decision decide(SharePartitionKey key, StateRequest request) {
        var stored = states.get(key);
        return switch (request) {
            case StateRequest.Initialize(int epoch, long startOffset) ->
                initialize(key, stored, ShareState.initial(epoch, startOffset));
            case StateRequest.Read(int leaderEpoch) ->
                stored == null ? answer(ErrorCode.INVALID_REQUEST) : read(key, stored, leaderEpoch);
            case StateRequest.Write(var change) ->
                stored == null ? answer(ErrorCode.INVALID_REQUEST) : write(key, stored, change);
            case StateRequest.Delete() -> append(new StateRecord(key, true, 0, null), ShareState.NONE);
            case StateRequest.Summarize() ->
                new Decision(
                        new StateResult(ErrorCode.NONE, stored == null ? ShareState.NONE : stored.state),
                        Optional.empty());
        };
    }

    /// Initializes the state. A repeated state epoch is a retry, and must not undo what was consumed in the
    /// meantime.
    private Decision initialize(SharePartitionKey key, @Nullable Stored stored, ShareState initial) {
        if (stored == null) {
            return memory.admits(ownerOfGroup.apply(key.groupId()), bytes(key, initial))
                    ? append(new StateRecord(key, true, 0, initial), initial)
                    : answer(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        if (initial.stateEpoch() < stored.state.stateEpoch()) {
            return answer(ErrorCode.FENCED_STATE_EPOCH);
        }
        return initial.stateEpoch() == stored.state.stateEpoch()
                ? answer(ErrorCode.NONE)
                : append(new StateRecord(key, true, stored.snapshotEpoch + 1, initial), initial);
    }

    /// Reads the state and always appends a record. A replaced coordinator cannot commit it, so no read is stale.
    private static Decision read(SharePartitionKey key, Stored stored, int leaderEpoch) {
        var state = stored.state;
        if (leaderEpoch != ShareState.UNKNOWN && leaderEpoch < state.leaderEpoch()) {
            return answer(ErrorCode.FENCED_LEADER_EPOCH);
        }
        var change =
                new ShareState(state.stateEpoch(), leaderEpoch, state.startOffset(), state.finishedCount(), List.of());
        return append(new StateRecord(key, false, stored.snapshotEpoch, change), state.with(change));
    }

    private Decision write(SharePartitionKey key, Stored stored, ShareState change) {
        var before = stored.state;
        if (change.leaderEpoch() < before.leaderEpoch()) {
            return answer(ErrorCode.FENCED_LEADER_EPOCH);
        }
        // A recreated group may have the same state epoch again, but no leader has read its state yet.
        if (change.stateEpoch() != before.stateEpoch() || before.leaderEpoch() == ShareState.UNKNOWN) {
            return answer(ErrorCode.FENCED_STATE_EPOCH);
        }
        var after = before.with(change);
        if (after.equals(before)) {
            return answer(ErrorCode.NONE);
        }
        if (after.batches().size() > FREE_BATCHES
                && !memory.admits(stored.owner, bytes(key, after) - bytes(key, before))) {
            return answer(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        var update = new ShareState(
                after.stateEpoch(), after.leaderEpoch(), after.startOffset(), after.finishedCount(), change.batches());
        return append(new StateRecord(key, false, stored.snapshotEpoch, update), after);
    }

    private static Decision answer(ErrorCode error) {
        return new Decision(StateResult.of(error), Optional.empty());
    }

    private static Decision append(StateRecord record, ShareState after) {
        return new Decision(new StateResult(ErrorCode.NONE, after), Optional.of(record));
    }

    /// Replays one record, in log order. An update whose snapshot was pruned is followed by another snapshot.
    public void replay(StateRecord record) {
        var state = record.state();
        var stored = states.get(record.key());
        if (state == null) {
            put(record.key(), null);
        } else if (record.isSnapshot()) {
            put(
                    record.key(),
                    new Stored(
                            record.snapshotEpoch(),
                            state,
                            ownerOfGroup.apply(record.key().groupId())));
        } else if (stored != null) {
            put(record.key(), new Stored(stored.snapshotEpoch, stored.state.with(state), stored.owner));
        }
    }

    /// Returns snapshots of all states, which supersede all earlier records.
    public List<StateRecord> snapshots() {
        return states.entrySet().stream()
                .map(one -> new StateRecord(one.getKey(), true, one.getValue().snapshotEpoch + 1, one.getValue().state))
                .toList();
    }

    /// Returns the number of share partitions with state.
    public int size() {
        return states.size();
    }

    /// Removes all state, and releases its memory.
    public void clear() {
        List.copyOf(states.keySet()).forEach(key -> put(key, null));
    }

    private void put(SharePartitionKey key, @Nullable Stored after) {
        var before = after == null ? states.remove(key) : states.put(key, after);
        if (after != null) {
            memory.add(after.owner, bytes(key, after.state));
        }
        if (before != null) {
            memory.add(before.owner, -bytes(key, before.state));
        }
    }

    private static long bytes(SharePartitionKey key, ShareState state) {
        return STATE_BYTES
                + 2L * key.groupId().length()
                + (long) BATCH_BYTES * state.batches().size();
    }
}
