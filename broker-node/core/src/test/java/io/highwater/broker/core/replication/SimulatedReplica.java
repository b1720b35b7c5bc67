package io.highwater.broker.core.replication;

import io.highwater.broker.core.replication.ListLog.Entry;
import io.highwater.broker.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A simulated replica: its log, which survives restarts, and its role as leader or follower.
final class SimulatedReplica {
    static final long MAX_LAG_MS = 500;
    private static final int MIN_IN_SYNC = 2;

    final int id;
    final ListLog log = new ListLog();
    /// Incarnation number of the process. Messages to an earlier incarnation are dropped.
    int life;
    boolean running;
    long brokerEpoch;
    boolean lostItsTail;
    /// The high watermark up to which the log was compared with the acknowledged records.
    long checkedUpTo;

    @Nullable
    PartitionLeader leader;

    @Nullable
    PartitionFollower follower;

    int leaderId = SimulatedController.NOBODY;
    private int partitionEpoch = -1;
    private int leaderEpoch = -1;
    private long highWatermark;

    SimulatedReplica(int id) {
        this.id = id;
    }

    /// @param kept offset up to which the log survives
    void crash(long kept) {
        running = false;
        life++;
        lostItsTail |= kept < log.nextOffset();
        log.truncateTo(kept);
        leader = null;
        follower = null;
        partitionEpoch = -1;
        leaderEpoch = -1;
        // The high watermark is checkpointed only periodically.
        highWatermark = Math.min(highWatermark / 2, kept);
    }

    /// Applies the controller's metadata and returns the leader's resulting effects.
    List<ReplicationEffect> learn(SimulatedController.Image image, long nowMs) {
        PartitionState state = image.state();
        if (state.partitionEpoch() < partitionEpoch
                || !image.living().getOrDefault(id, -1L).equals(brokerEpoch)) {
            return List.of();
        }
        partitionEpoch = state.partitionEpoch();
        if (leader != null && state.leaderEpoch() == leaderEpoch) {
            var effects = new ArrayList<>(leader.on(new ReplicationEvent.Decided(state, nowMs)));
            effects.addAll(leader.on(new ReplicationEvent.Brokers(image.living(), nowMs)));
            return List.copyOf(effects);
        }
        if (state.leaderEpoch() != leaderEpoch) {
            changeRole(image, nowMs);
        }
        return List.of();
    }

    private void changeRole(SimulatedController.Image image, long nowMs) {
        highWatermark = highWatermark();
        leaderEpoch = image.state().leaderEpoch();
        leaderId = image.leader();
        leader = null;
        follower = null;
        if (leaderId == id) {
            log.startEpoch(leaderEpoch);
            var start = new PartitionLeader.Start(
                    id,
                    image.state(),
                    image.living(),
                    MIN_IN_SYNC,
                    MAX_LAG_MS,
                    highWatermark,
                    log.nextOffset(),
                    log.nextOffset());
            leader = new PartitionLeader(start, nowMs);
        } else if (leaderId != SimulatedController.NOBODY) {
            follower = new PartitionFollower(leaderEpoch, highWatermark);
        }
    }

    long highWatermark() {
        if (leader != null) {
            return leader.highWatermark();
        }
        return follower == null ? highWatermark : follower.highWatermark();
    }

    /// A fetch response with its records.
    record Answer(LeaderAnswer answer, List<Entry> records, List<ReplicationEffect> effects) {}

    Answer answer(int from, long fromBrokerEpoch, FollowerFetch fetch, int maxRecords, long nowMs) {
        if (leader == null) {
            return refuse(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        if (fetch.leaderEpoch() != leader.leaderEpoch()) {
            return refuse(ErrorCode.FENCED_LEADER_EPOCH);
        }
        var divergence = log.divergence(fetch.offset(), fetch.lastEpoch());
        if (divergence.isPresent()) {
            ReplicaLog.EpochEnd end = divergence.get();
            return new Answer(new LeaderAnswer.Diverging(end.epoch(), end.endOffset()), List.of(), List.of());
        }
        List<ReplicationEffect> effects = leader.on(
                new ReplicationEvent.Fetched(from, fromBrokerEpoch, fetch.leaderEpoch(), fetch.offset(), nowMs));
        for (ReplicationEffect effect : effects) {
            if (effect instanceof ReplicationEffect.Reject rejection) {
                return refuse(rejection.error());
            }
        }
        return new Answer(
                new LeaderAnswer.Records(leader.highWatermark(), 0), log.from(fetch.offset(), maxRecords), effects);
    }

    private static Answer refuse(ErrorCode error) {
        return new Answer(new LeaderAnswer.Refused(error, 0), List.of(), List.of());
    }

    void take(FollowerFetch asked, Answer answer) {
        if (follower == null) {
            return;
        }
        switch (follower.on(asked, answer.answer(), log)) {
            case FollowerStep.Append _ -> {
                answer.records().forEach(log::append);
                follower.appended(((LeaderAnswer.Records) answer.answer()).highWatermark(), log.nextOffset());
            }
            case FollowerStep.Truncate(long offset, long lostFrom, long lostTo) -> {
                if (lostFrom < lostTo) {
                    throw new AssertionError(
                            "replica %s gives up what was acknowledged: %s to %s".formatted(id, lostFrom, lostTo));
                }
                log.truncateTo(offset);
            }
            case FollowerStep.StartOver(long offset) -> log.truncateTo(offset);
            case FollowerStep.Ignore _ -> {}
            case FollowerStep.Wait _ -> {}
        }
    }
}
