package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.metadata.PartitionChangeRecord;
import io.highwater.broker.protocol.metadata.PartitionRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The replica assignment, leader and ISR of one partition.
///
/// @param partition the partition index within the topic
/// @param replicas the assigned brokers, preferred leader first; during a reassignment, both old and new ones
/// @param isr the in-sync replicas; never a fenced broker, and empty while no replica can lead
/// @param elr the eligible leader replicas, which are out of sync but have all committed records (KIP-966)
/// @param lastKnownElr the last leader, while the ISR and the ELR are both empty
/// @param adding the replicas that a reassignment is adding
/// @param removing the replicas that a reassignment removes once the new ones are in sync
/// @param directories the log directory of each replica, in the order of `replicas`; may be empty
/// @param leader the leader's broker id, -1 for none
/// @param leaderEpoch increases with each leader change
/// @param partitionEpoch increases with every change to the partition
/// @param isRecovering whether the leader was elected uncleanly and may lack committed records
public record PartitionImage(
        int partition,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> elr,
        List<Integer> lastKnownElr,
        List<Integer> adding,
        List<Integer> removing,
        List<Uuid> directories,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        boolean isRecovering) {
    public static final int NO_LEADER = -1;

    /// The directory id of a replica whose disk has failed.
    public static final Uuid LOST_DIRECTORY = new Uuid(0, 1);

    /// The leader recovery state in a record after an unclean election.
    public static final byte RECOVERING = 1;

    /// The leader recovery state in a record when the leader has all committed records.
    public static final byte RECOVERED = 0;

    /// The leader id in a change record that leaves the leader unchanged.
    public static final int SAME_LEADER = -2;

    public PartitionImage {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        elr = List.copyOf(elr);
        lastKnownElr = List.copyOf(lastKnownElr);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
        directories = List.copyOf(directories);
    }

    static PartitionImage of(PartitionRecord record) {
        return new PartitionImage(
                record.partitionId(),
                record.replicas(),
                record.isr(),
                changed(record.eligibleLeaderReplicas(), List.of()),
                changed(record.lastKnownElr(), List.of()),
                record.addingReplicas(),
                record.removingReplicas(),
                record.directories(),
                record.leader(),
                record.leaderEpoch(),
                record.partitionEpoch(),
                record.leaderRecoveryState() == RECOVERING);
    }

    /// Converts this partition to a record; the inverse of [#of].
    public PartitionRecord record(Uuid topicId) {
        var record = new PartitionRecord()
                .topicId(topicId)
                .partitionId(partition)
                .replicas(replicas)
                .isr(isr)
                .addingReplicas(adding)
                .removingReplicas(removing)
                .directories(directories)
                .leader(leader)
                .leaderEpoch(leaderEpoch)
                .partitionEpoch(partitionEpoch)
                .leaderRecoveryState(isRecovering ? RECOVERING : RECOVERED);
        return record.eligibleLeaderReplicas(elr.isEmpty() ? null : elr)
                .lastKnownElr(lastKnownElr.isEmpty() ? null : lastKnownElr);
    }

    /// Applies a change and bumps the partition epoch. Any named leader, even the same, bumps the leader epoch.
    public PartitionImage with(PartitionChangeRecord change) {
        var sameLeader = change.leader() == SAME_LEADER;
        return new PartitionImage(
                partition,
                changed(change.replicas(), replicas),
                changed(change.isr(), isr),
                changed(change.eligibleLeaderReplicas(), elr),
                changed(change.lastKnownElr(), lastKnownElr),
                changed(change.addingReplicas(), adding),
                changed(change.removingReplicas(), removing),
                changed(change.directories(), directories),
                sameLeader ? leader : change.leader(),
                sameLeader ? leaderEpoch : leaderEpoch + 1,
                partitionEpoch + 1,
                change.leaderRecoveryState() < 0 ? isRecovering : change.leaderRecoveryState() == RECOVERING);
    }

    private static <T> List<T> changed(@Nullable List<T> now, List<T> before) {
        return now == null ? before : now;
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /// Whether the log directory of the broker's replica has failed.
    public boolean isLost(int broker) {
        var index = replicas.indexOf(broker);
        return index >= 0
                && index < directories.size()
                && directories.get(index).equals(LOST_DIRECTORY);
    }

    /// Whether a reassignment is in progress.
    public boolean isMoving() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /// Returns the replicas that may lead without an unclean election. Without them, the partition is lost.
    public List<Integer> candidates() {
        if (!isr.isEmpty()) {
            return isr;
        }
        return elr.isEmpty() ? lastKnownElr : elr;
    }

    /// Returns the replicas, excluding those that an ongoing reassignment is adding.
    public List<Integer> settledReplicas() {
        return replicas.stream().filter(broker -> !adding.contains(broker)).toList();
    }
}
