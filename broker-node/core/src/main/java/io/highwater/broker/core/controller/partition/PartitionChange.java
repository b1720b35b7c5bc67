package io.highwater.broker.core.controller.partition;

import io.highwater.broker.core.controller.config.ElectionConfig;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Builds one change record for a partition, including all consequences: the completion of a reassignment, the eligible
/// leader replicas (ELR) and the leader. Set the changes, then call [#decide].
///
/// ```
/// ISR ≥ min.insync.replicas   no replica outside the ISR may lead
/// ISR < min.insync.replicas   a replica that leaves the ISR joins the ELR, because nothing more is committed
/// ISR empty, ELR not          the first online replica of the ELR leads, as the only one in the ISR
/// both empty                  once all logs are reported, the best one leads, and may lack records ("recovering")
/// ```
///
/// If the ELR feature is disabled, the last in-sync replicas stay in the ISR while offline, unless they may have lost
/// records.
///
/// Source: KIP-455 (reassignment), KIP-704 (recovery state), KIP-966 (eligible leader replicas).
final class PartitionChange {
    private static final short VERSION = 2;

    private final Uuid topicId;
    private final PartitionImage before;
    private final IntPredicate mayLead;
    private final ElectionConfig rules;
    private final Map<Integer, Uuid> newDirectories = new HashMap<>();

    private Election election;
    private Set<Integer> lossy = Set.of();
    private Set<Integer> withoutDirectory = Set.of();
    private Optional<Integer> bestLog = Optional.empty();
    private boolean areAllLogsKnown;
    private List<Integer> replicas;
    private List<Integer> isr;
    private List<Integer> elr;
    private List<Integer> adding;
    private List<Integer> removing;
    private boolean isRecovering;

    /// The election type, which determines the replicas that may become leader.
    enum Election {
        /// Keeps the leader if possible, and otherwise elects the first replica with all committed records.
        ANY,
        /// Like [#ANY], but the preferred replica takes precedence over the current leader.
        PREFERRED,
        /// Like [#ANY], but falls back to the best online replica if none has all committed records.
        UNCLEAN
    }

    /// @param isUnclean whether the new leader may lack committed records
    private record Winner(int broker, boolean isUnclean) {}

    /// @param mayLead tests whether a broker is active and its replica is online
    PartitionChange(Uuid topicId, PartitionImage before, IntPredicate mayLead, ElectionConfig rules) {
        this.topicId = topicId;
        this.before = before;
        this.mayLead = mayLead;
        this.rules = rules;
        this.election = rules.uncleanElection() ? Election.UNCLEAN : Election.ANY;
        this.replicas = before.replicas();
        this.isr = before.isr();
        this.elr = before.elr();
        this.adding = before.adding();
        this.removing = before.removing();
        this.isRecovering = before.isRecovering();
    }

    /// Returns a record that bumps the leader epoch and keeps the leader.
    static MetadataRecord renewal(Uuid topicId, PartitionImage partition) {
        var record = new PartitionChangeRecord()
                .topicId(topicId)
                .partitionId(partition.partition())
                .leader(partition.leader());
        return new MetadataRecord(record, VERSION);
    }

    /// Returns a record that sets the leader epoch. It replaces the partition, as a change record can only add 1.
    static MetadataRecord renewal(Uuid topicId, PartitionImage partition, int leaderEpoch) {
        var record = partition.record(topicId).leaderEpoch(leaderEpoch).partitionEpoch(partition.partitionEpoch() + 1);
        return new MetadataRecord(record, VERSION);
    }

    PartitionChange election(Election wanted) {
        election = wanted;
        return this;
    }

    PartitionChange isr(List<Integer> wanted) {
        isr = wanted;
        return this;
    }

    /// Removes these brokers from the ISR.
    PartitionChange leave(Collection<Integer> brokers) {
        isr = without(isr, brokers);
        return this;
    }

    /// Removes these brokers from the ISR and the ELR, because they may have lost the tail of their logs.
    PartitionChange lost(Set<Integer> brokers) {
        lossy = brokers;
        return leave(brokers);
    }

    /// Excludes these brokers as the last known leader, because they may have lost their logs entirely.
    PartitionChange withoutDirectory(Set<Integer> brokers) {
        withoutDirectory = brokers;
        return this;
    }

    /// Sets the replica to elect if none is known to have all committed records.
    ///
    /// @param isBestOfAll false while some replicas have not reported their logs
    PartitionChange bestLog(int broker, boolean isBestOfAll) {
        bestLog = Optional.of(broker);
        areAllLogsKnown = isBestOfAll;
        return this;
    }

    /// Ends the recovery state: the leader has all committed records, or has reported the loss.
    PartitionChange recovered() {
        isRecovering = false;
        return this;
    }

    /// Sets the log directory of a broker's replica.
    PartitionChange directory(int broker, Uuid directory) {
        newDirectories.put(broker, directory);
        return this;
    }

    /// Reassigns the partition. Removed replicas stay until the added ones are in sync.
    ///
    /// @param nowAdding the replicas in `wanted` that have yet to copy the log
    /// @param nowRemoving the replicas in `wanted` that are removed on completion
    /// @param directories the log directories of the new replicas
    PartitionChange replicas(
            List<Integer> wanted, List<Integer> nowAdding, List<Integer> nowRemoving, Map<Integer, Uuid> directories) {
        replicas = wanted;
        adding = nowAdding;
        removing = nowRemoving;
        newDirectories.putAll(directories);
        return this;
    }

    /// Returns the change record, or empty if nothing changes.
    Optional<MetadataRecord> decide() {
        completeReassignment();
        if (rules.keepsEligible()) {
            updateEligible();
        } else {
            elr = List.of();
        }
        var winner = elect();
        if (winner.isUnclean()) {
            isr = List.of(winner.broker());
            elr = List.of();
            isRecovering = true;
        } else if (winner.broker() != PartitionImage.NO_LEADER && !isr.contains(winner.broker())) {
            isr = List.of(winner.broker());
            elr = without(elr, isr);
        }
        if (isr.isEmpty() && !rules.keepsEligible()) {
            isr = without(before.candidates(), lossy);
        }
        var record = record(winner.broker());
        return record.equals(unchanged()) ? Optional.empty() : Optional.of(new MetadataRecord(record, VERSION));
    }

    /// Like [#decide], but bumps the partition epoch even if nothing changes.
    MetadataRecord decideAnew() {
        return decide().orElseGet(() -> new MetadataRecord(unchanged(), VERSION));
    }

    /// Completes a reassignment once all added replicas, and at least one remaining replica, are in sync. If the
    /// replica count shrinks, all remaining ones must be in sync, or the removed ones could hold the last copies.
    private void completeReassignment() {
        var isMoving = !adding.isEmpty() || !removing.isEmpty();
        var staying = without(replicas, removing);
        var inSync = without(isr, removing);
        var awaited = adding.size() < removing.size() ? staying : adding;
        if (isMoving && !inSync.isEmpty() && inSync.containsAll(awaited)) {
            isr = inSync;
            replicas = staying;
            adding = List.of();
            removing = List.of();
        }
    }

    private void updateEligible() {
        if (isr.size() >= Math.min(rules.minInSync(), replicas.size())) {
            elr = List.of();
            return;
        }
        var eligible = new TreeSet<>(elr);
        eligible.addAll(before.isr());
        eligible.removeAll(isr);
        eligible.removeAll(lossy);
        eligible.retainAll(replicas);
        elr = List.copyOf(eligible);
    }

    // ---- elections

    private Winner elect() {
        var candidates = new ArrayList<Integer>();
        if (election == Election.PREFERRED) {
            candidates.add(replicas.getFirst());
        }
        candidates.add(before.leader());
        candidates.addAll(replicas);
        return candidates.stream()
                .filter(this::hasEverythingAndRuns)
                .findFirst()
                .map(broker -> new Winner(broker, false))
                .or(() -> bestReplica().map(broker -> new Winner(broker, true)))
                .or(() -> anyReplica().map(broker -> new Winner(broker, true)))
                .orElse(new Winner(PartitionImage.NO_LEADER, false));
    }

    private boolean hasEverythingAndRuns(int broker) {
        var hasEverything = isr.contains(broker) || (isr.isEmpty() && elr.contains(broker));
        return hasEverything && mayLead.test(broker);
    }

    private Optional<Integer> bestReplica() {
        var isDue = election == Election.UNCLEAN || (isr.isEmpty() && elr.isEmpty() && areAllLogsKnown);
        return bestLog.filter(broker -> isDue && replicas.contains(broker) && mayLead.test(broker));
    }

    private Optional<Integer> anyReplica() {
        return election == Election.UNCLEAN
                ? replicas.stream().filter(mayLead::test).findFirst()
                : Optional.empty();
    }

    // ---- the record

    private PartitionChangeRecord unchanged() {
        return new PartitionChangeRecord().topicId(topicId).partitionId(before.partition());
    }

    private PartitionChangeRecord record(int leader) {
        // Bump the leader epoch, so that a removed replica can neither write as leader nor fetch as follower.
        var replicasLeft = !replicas.containsAll(before.replicas());
        var record = unchanged()
                .leader(leader == before.leader() && !replicasLeft ? PartitionImage.SAME_LEADER : leader)
                .isr(changed(isr, before.isr()))
                .eligibleLeaderReplicas(changed(elr, before.elr()))
                .lastKnownElr(changed(lastKnown(leader), before.lastKnownElr()))
                .replicas(changed(replicas, before.replicas()))
                .addingReplicas(changed(adding, before.adding()))
                .removingReplicas(changed(removing, before.removing()))
                .directories(changed(directories(), before.directories()));
        if (isRecovering != before.isRecovering()) {
            record.leaderRecoveryState(isRecovering ? PartitionImage.RECOVERING : PartitionImage.RECOVERED);
        }
        return record;
    }

    private static <T> @Nullable List<T> changed(List<T> now, List<T> before) {
        return now.equals(before) ? null : now;
    }

    private List<Integer> lastKnown(int leader) {
        if (leader != PartitionImage.NO_LEADER || !rules.keepsEligible()) {
            return List.of();
        }
        // If the last leader is no longer a replica, use another replica that could have led.
        var last = new ArrayList<Integer>();
        last.add(before.leader());
        last.addAll(before.lastKnownElr());
        last.addAll(before.candidates());
        return without(last, withoutDirectory).stream()
                .filter(replicas::contains)
                .limit(1)
                .toList();
    }

    private List<Uuid> directories() {
        if (before.directories().size() != before.replicas().size()) {
            return before.directories();
        }
        return replicas.stream().map(this::directory).toList();
    }

    private Uuid directory(int broker) {
        var known = newDirectories.get(broker);
        if (known != null) {
            return known;
        }
        var index = before.replicas().indexOf(broker);
        return index < 0 ? Uuid.ZERO : before.directories().get(index);
    }

    private static List<Integer> without(List<Integer> brokers, Collection<Integer> gone) {
        return brokers.stream().filter(broker -> !gone.contains(broker)).toList();
    }
}
