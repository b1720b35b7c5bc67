package io.highwater.broker.core.group;

import io.highwater.broker.core.InvariantViolation;
import io.highwater.broker.core.WallClock;
import io.highwater.broker.core.group.state.Completion;
import io.highwater.broker.core.group.state.CoordinatorRecord;
import io.highwater.broker.core.group.state.Deadline;
import io.highwater.broker.core.group.state.Effects;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the effects of one input in order, converts them for the host, and keeps the callbacks of pending appends.
final class EffectCollector implements Effects {
    private final Map<Long, Completion> inFlight = new LinkedHashMap<>();
    private final Timers timers = new Timers(this::add);
    private final WallClock clock;
    private List<GroupEffect> effects = new ArrayList<>();
    private long nextAppendId;

    EffectCollector(WallClock clock) {
        this.clock = clock;
    }

    @Override
    public long timestampMs(long nowMs) {
        return clock.timestampMs(nowMs);
    }

    @Override
    public void reply(long token, Message response) {
        add(new GroupEffect.Reply(token, response));
    }

    @Override
    public void append(
            List<CoordinatorRecord> entries, String owner, ProducerIdAndEpoch producer, Completion completion) {
        var id = nextAppendId++;
        inFlight.put(id, completion);
        add(new GroupEffect.Append(
                id,
                entries.stream()
                        .map(entry -> GroupRecordCodec.record(entry, owner))
                        .toList(),
                producer));
    }

    @Override
    public void schedule(Deadline deadline, long atMs) {
        timers.schedule(timer(deadline), atMs);
    }

    @Override
    public void cancel(Deadline deadline) {
        timers.cancel(timer(deadline));
    }

    Timers timers() {
        return timers;
    }

    private void add(GroupEffect effect) {
        effects.add(effect);
    }

    private static GroupTimer timer(Deadline deadline) {
        return switch (deadline.phase()) {
            case SESSION -> new GroupTimer.SessionTimeout(deadline.groupId(), deadline.memberId());
            case JOIN -> new GroupTimer.JoinDeadline(deadline.groupId());
            case SYNC -> new GroupTimer.SyncDeadline(deadline.groupId());
        };
    }

    /// Completes an append with the result that the host reports. `error` is the log's error code.
    void complete(long appendId, ErrorCode error, long nowMs) {
        var completion = inFlight.remove(appendId);
        if (completion == null) {
            throw new InvariantViolation("append " + appendId + " was reported twice or never asked for");
        }
        if (error == ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND || error == ErrorCode.REQUEST_TIMED_OUT) {
            completion.unreplicated(forMembers(error), nowMs);
        } else {
            completion.done(forMembers(error), nowMs);
        }
    }

    /// Fails all in-flight appends.
    void failAll(ErrorCode error, long nowMs) {
        for (var id : List.copyOf(inFlight.keySet())) {
            complete(id, error, nowMs);
        }
    }

    /// Discards the in-flight appends without completing them.
    void forgetAppends() {
        inFlight.clear();
    }

    /// Returns the effects collected since the last call, in order.
    List<GroupEffect> drain() {
        var drained = effects;
        effects = new ArrayList<>();
        return drained;
    }

    /// Maps a log error to one that makes a member retry, find another coordinator, or fail.
    static ErrorCode forMembers(ErrorCode logError) {
        return switch (logError) {
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT ->
                ErrorCode.COORDINATOR_NOT_AVAILABLE;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> ErrorCode.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_FETCH_SIZE -> ErrorCode.UNKNOWN_SERVER_ERROR;
            default -> logError;
        };
    }
}
