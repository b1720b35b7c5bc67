package io.highwater.broker.core.controller.partition;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.LeaderlessLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Collects the brokers' reports on their logs of leaderless partitions, and selects the best log. Heartbeats repeat
/// the reports, so they are not stored in the metadata.
///
/// Source: KIP-966 (unclean recovery).
final class ReplicaLogReports {
    private static final Comparator<LeaderlessLog> BY_EPOCH_AND_LENGTH =
            Comparator.comparingInt(ReplicaLogReports::lastEpoch).thenComparingLong(LeaderlessLog::endOffset);

    private final Map<Integer, Map<Key, LeaderlessLog>> byBroker = new HashMap<>();

    /// The key of a report. It includes the broker epoch, because a report is invalid after a restart.
    private record Key(long brokerEpoch, Uuid topicId, int partition) {}

    void heard(MetadataImage image, BrokerHeartbeatRequest request) {
        if (request.leaderlessLogs().isEmpty()) {
            byBroker.remove(request.brokerId());
        }
        for (var log : request.leaderlessLogs()) {
            if (image.topic(log.topicId())
                    .flatMap(topic -> topic.partition(log.partition()))
                    .isPresent()) {
                byBroker.computeIfAbsent(request.brokerId(), _ -> new HashMap<>())
                        .put(new Key(request.brokerEpoch(), log.topicId(), log.partition()), log);
            }
        }
    }

    /// Returns the replicas that have not reported, and may have a better log. Out-of-sync replicas count too,
    /// because the others may have lost more than they missed; unregistered brokers do not. A broker of an earlier
    /// release cannot report, and is awaited only if there is no last known leader.
    List<Integer> awaited(MetadataImage image, Uuid topicId, PartitionImage partition) {
        var known = reports(image, topicId, partition);
        var excused = partition.lastKnownElr().isEmpty() ? List.of() : ofEarlierReleases(image, partition);
        return partition.replicas().stream()
                .filter(broker -> image.brokers().containsKey(broker))
                .filter(broker -> !known.containsKey(broker) && !excused.contains(broker))
                .toList();
    }

    /// Returns the online replica with the best log; the first one wins a tie. A log that its broker cannot report
    /// ranks highest if it is the last leader's, and otherwise only above an empty log.
    Optional<Integer> best(MetadataImage image, Uuid topicId, PartitionImage partition) {
        var unknown = ofEarlierReleases(image, partition);
        return unknown.stream()
                .filter(partition.lastKnownElr()::contains)
                .findFirst()
                .or(() -> bestOf(reports(image, topicId, partition), partition)
                        .filter(best -> best.getValue().endOffset() > 0 || unknown.isEmpty())
                        .map(Map.Entry::getKey))
                .or(() -> unknown.stream().findFirst());
    }

    /// Returns the online replicas whose brokers do not support log reports.
    private static List<Integer> ofEarlierReleases(MetadataImage image, PartitionImage partition) {
        return partition.replicas().stream()
                .filter(replica -> image.mayLead(partition, replica))
                .map(image.brokers()::get)
                .filter(broker -> !broker.features().containsKey(Features.LOG_REPORTS))
                .map(BrokerImage::id)
                .toList();
    }

    private Map<Integer, LeaderlessLog> reports(MetadataImage image, Uuid topicId, PartitionImage partition) {
        var known = new LinkedHashMap<Integer, LeaderlessLog>();
        for (int replica : partition.replicas()) {
            Optional.ofNullable(image.brokers().get(replica))
                    .filter(_ -> image.mayLead(partition, replica))
                    .map(broker -> new Key(broker.epoch(), topicId, partition.partition()))
                    .map(byBroker.getOrDefault(replica, Map.of())::get)
                    .filter(log -> log.currentLeaderEpoch() == partition.leaderEpoch())
                    .ifPresent(log -> known.put(replica, log));
        }
        return known;
    }

    /// Selects the log with the highest epoch and then the highest end offset, excluding outdated logs.
    private static Optional<Map.Entry<Integer, LeaderlessLog>> bestOf(
            Map<Integer, LeaderlessLog> logs, PartitionImage partition) {
        return logs.entrySet().stream()
                .filter(one -> logs.values().stream().noneMatch(log -> outdates(log, one.getValue(), partition)))
                .max(Map.Entry.comparingByValue(BY_EPOCH_AND_LENGTH));
    }

    /// Whether `log` is better than `other` despite a lower last epoch. A log whose records have all expired has no
    /// epoch. Also, a leader can commit records of an old epoch without writing any, while a deposed leader has
    /// uncommitted records of a later epoch at the same offsets.
    private static boolean outdates(LeaderlessLog log, LeaderlessLog other, PartitionImage partition) {
        if (log.epochs().isEmpty()) {
            return log.endOffset() > other.endOffset();
        }
        return lastEpoch(other) < partition.leaderEpoch() - 1
                && other.epochs().stream()
                        .filter(later -> later.epoch() > lastEpoch(log))
                        .findFirst()
                        .filter(fork ->
                                fork.startOffset() >= other.highWatermark() && fork.startOffset() < log.highWatermark())
                        .isPresent();
    }

    private static int lastEpoch(LeaderlessLog log) {
        return log.epochs().isEmpty() ? -1 : log.epochs().getLast().epoch();
    }
}
