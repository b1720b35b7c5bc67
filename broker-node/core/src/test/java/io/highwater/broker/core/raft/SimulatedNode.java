package io.highwater.broker.core.raft;

import io.highwater.broker.protocol.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A simulated quorum process with its disk. Executes the effects of its [Raft] in order.
final class SimulatedNode {
    private ReplicaKey key;
    private final SimulatedQuorum quorum;
    private final RandomGenerator random;
    SimulatedLog log = new SimulatedLog();
    private ElectionState onDisk = ElectionState.NONE;
    private @Nullable Raft raft;
    private @Nullable Disk formerDisk;
    private boolean remembersDisks;
    private int incarnation;
    private long pausedUntilMs;
    private long nextTickMs = Long.MAX_VALUE;

    private record Disk(ReplicaKey key, SimulatedLog log, ElectionState election) {}

    SimulatedNode(ReplicaKey key, SimulatedQuorum quorum, RandomGenerator random) {
        this.key = key;
        this.quorum = quorum;
        this.random = random;
    }

    ReplicaKey key() {
        return key;
    }

    boolean isUp() {
        return raft != null;
    }

    boolean isRunning() {
        return isUp() && quorum.nowMs() >= pausedUntilMs;
    }

    int incarnation() {
        return incarnation;
    }

    Raft raft() {
        if (raft == null) {
            throw new AssertionError("node " + key + " is down");
        }
        return raft;
    }

    void start() {
        raft = new Raft(key, quorum.configured(key), log, onDisk, quorum.settings(), random, quorum.nowMs());
        nextTickMs = Long.MAX_VALUE;
        pausedUntilMs = 0;
        quorum.check().restarted(key.id());
        carryOut(raft.start(quorum.nowMs()));
        requestTick();
    }

    void crash() {
        raft = null;
        incarnation++;
        log.crash(random);
    }

    /// Replaces the disk of a stopped node with an empty one or with its previous one.
    void changeDisk(Uuid newId, boolean prefersFormer) {
        Disk next = prefersFormer && formerDisk != null
                ? formerDisk
                : new Disk(new ReplicaKey(key.id(), newId), new SimulatedLog(), ElectionState.NONE);
        formerDisk = new Disk(key, log, onDisk);
        key = next.key();
        log = next.log();
        onDisk = next.election();
        remembersDisks = false;
        quorum.check().lostDisk(key.id());
    }

    /// Returns whether the node has durably stored a committed voter set with directory ids.
    boolean remembersDisks() {
        return remembersDisks;
    }

    /// Returns whether the node is running and has durably stored exactly this voter set.
    boolean knows(VoterSet voters) {
        return raft != null && log.isDurable() && raft.voters().equals(voters);
    }

    void pauseUntil(long ms) {
        pausedUntilMs = ms;
    }

    /// Delivers the event, delayed while the node is paused. Drops it if the target process has ended.
    void deliver(RaftEvent event, int toIncarnation) {
        if (raft == null || incarnation != toIncarnation) {
            return;
        }
        if (quorum.nowMs() < pausedUntilMs) {
            quorum.at(pausedUntilMs, () -> deliver(event, toIncarnation));
            return;
        }
        carryOut(raft.on(event, quorum.nowMs()));
        remembersDisks |= log.isDurable() && raft.votersAt(raft.highWatermark()).namesDirectories();
        requestTick();
    }

    private void requestTick() {
        long due = raft().nextDeadlineMs();
        if (due >= nextTickMs || due == Long.MAX_VALUE) {
            return;
        }
        nextTickMs = due;
        int current = incarnation;
        quorum.at(due, () -> {
            if (current == incarnation && due == nextTickMs) {
                nextTickMs = Long.MAX_VALUE;
                deliver(new RaftEvent.Tick(), current);
            }
        });
    }

    private void carryOut(List<RaftEffect> effects) {
        effects.forEach(this::carryOut);
    }

    private void carryOut(RaftEffect effect) {
        switch (effect) {
            case RaftEffect.Persist(ElectionState election) -> {
                onDisk = quorum.forgetsVotes()
                        ? new ElectionState(election.epoch(), election.leaderId(), Optional.empty())
                        : election;
                quorum.check().persisted(key.id(), election);
            }
            case RaftEffect.Send(int node, RaftRequest request) -> quorum.send(this, node, request);
            case RaftEffect.Reply(long token, RaftResponse response) -> quorum.reply(this, token, response);
            case RaftEffect.ReplyRecords(long token, int epoch, long offset, long highWatermark) ->
                quorum.reply(
                        this,
                        token,
                        new RaftResponse.Fetched(
                                epoch,
                                raft().election().leaderId(),
                                highWatermark,
                                log.read(offset, 1 + random.nextInt(4))));
            case RaftEffect.ReplySnapshot(long token, int epoch, LogPosition snapshot, long position) ->
                quorum.reply(
                        this,
                        token,
                        new RaftResponse.SnapshotPart(
                                epoch,
                                raft().election().leaderId(),
                                snapshot,
                                3,
                                position,
                                new SimulatedLog.SnapshotBytes(1, log.snapshotVoters())));
            case RaftEffect.Committed(long offset) -> quorum.check().committed(key.id(), offset, log);
            case RaftEffect.Leader(int epoch, var leaderId) -> {
                if (leaderId.isPresent() && leaderId.getAsInt() == key.id()) {
                    quorum.check().leads(key.id(), epoch, log);
                }
            }
            case RaftEffect.Flush _ -> flush();
            case RaftEffect.VotersChanged _ -> {}
        }
    }

    private void flush() {
        if (log.isFlushing()) {
            return;
        }
        log.beginFlush();
        int current = incarnation;
        quorum.at(quorum.nowMs() + 1 + random.nextInt(20), () -> {
            if (current == incarnation) {
                long durable = log.endFlush();
                if (!log.isDurable()) {
                    flush();
                }
                deliver(new RaftEvent.Flushed(durable), current);
            }
        });
    }
}
