package io.highwater.broker.core.controller.partition;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.highwater.broker.core.controller.config.ElectionConfig;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.core.controller.partition.PartitionChange.Election;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.LeaderlessLog;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.UsedEpoch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/// Updates the leaders and ISRs of all partitions when brokers join or leave. Every method expects an image that
/// already contains the broker's new state.
public final class ReplicationControlManager {
    private final Map<String, String> staticConfig;
    private final ReplicaLogReports logs = new ReplicaLogReports();

    /// @param staticConfig the node's static configuration, which has defaults for topics
    public ReplicationControlManager(Map<String, String> staticConfig) {
        this.staticConfig = staticConfig;
    }

    /// Starts a change of one partition, with its topic's election config.
    PartitionChange change(MetadataImage image, TopicImage topic, PartitionImage partition) {
        return change(image, topic, partition, ElectionConfig.of(image, topic.name(), staticConfig));
    }

    private PartitionChange change(
            MetadataImage image, TopicImage topic, PartitionImage partition, ElectionConfig rules) {
        var change = new PartitionChange(topic.id(), partition, broker -> image.mayLead(partition, broker), rules);
        if (!partition.hasLeader()) {
            logs.best(image, topic.id(), partition)
                    .ifPresent(best -> change.bestLog(
                            best, logs.awaited(image, topic.id(), partition).isEmpty()));
        }
        return change;
    }

    /// Returns the records that remove these brokers from all ISRs and elect other leaders.
    public List<MetadataRecord> leave(MetadataImage image, Collection<Integer> brokers) {
        return changes(
                image,
                partition -> brokers.stream().anyMatch(broker -> concerns(partition, broker)),
                (_, change) -> change.leave(brokers));
    }

    /// Removes a broker from the ISR and the ELR after an unclean shutdown, which may have lost the tail of its
    /// logs. A partition's only replica stays eligible, because it cannot be behind another one.
    public List<MetadataRecord> leaveUncleanly(MetadataImage image, int broker, boolean hasAllDirectories) {
        return changes(image, partition -> partition.replicas().contains(broker), (partition, change) -> {
            if (partition.replicas().size() > 1) {
                change.lost(Set.of(broker)).withoutDirectory(hasAllDirectories ? Set.of() : Set.of(broker));
            } else {
                change.leave(Set.of(broker));
            }
        });
    }

    /// Puts a cleanly restarted broker into service at once. It keeps its leaderships: in the same leader epoch
    /// where it is the only replica, because no other log can diverge, and otherwise in a new one. As a follower,
    /// it must catch up again.
    public List<MetadataRecord> takeOver(MetadataImage image, int broker) {
        var records = changes(
                image,
                partition -> partition.leader() != broker && partition.isr().contains(broker),
                (_, change) -> change.leave(Set.of(broker)));
        records.addAll(directoriesAreBack(image.apply(records), broker));
        records.addAll(fill(image.apply(records)));
        for (var topic : image.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.leader() == broker && partition.replicas().size() > 1) {
                    records.add(PartitionChange.renewal(topic.id(), partition));
                }
            }
        }
        return records;
    }

    private static boolean concerns(PartitionImage partition, int broker) {
        return partition.leader() == broker || partition.isr().contains(broker);
    }

    /// Elects leaders for leaderless partitions, where a candidate has become available.
    public List<MetadataRecord> fill(MetadataImage image) {
        return changes(image, partition -> !partition.hasLeader(), (_, _) -> {});
    }

    /// Re-evaluates the ELR and the leader of each partition of these topics, after a config change.
    public List<MetadataRecord> review(MetadataImage image, Predicate<TopicImage> topics) {
        var records = new ArrayList<MetadataRecord>();
        image.topics().stream()
                .filter(topics)
                .forEach(topic -> addChanges(image, topic, _ -> true, (_, _) -> {}, records));
        return records;
    }

    /// Moves leaderships back to preferred replicas that are able to lead.
    ///
    /// @param brokers selects the brokers that regain their leaderships
    /// @param limit the maximum number of leader changes
    public List<MetadataRecord> balance(MetadataImage image, IntPredicate brokers, int limit) {
        var changes = changes(
                image,
                partition -> couldGoBack(partition)
                        && brokers.test(partition.replicas().getFirst()),
                (_, change) -> change.election(Election.PREFERRED));
        return changes.subList(0, Math.min(limit, changes.size()));
    }

    /// Returns the brokers to which [#balance] would move a leadership.
    static Set<Integer> waitingToLead(MetadataImage image) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(ReplicationControlManager::couldGoBack)
                .map(partition -> partition.replicas().getFirst())
                .collect(toSet());
    }

    private static boolean couldGoBack(PartitionImage partition) {
        int preferred = partition.replicas().getFirst();
        return partition.hasLeader()
                && partition.leader() != preferred
                && partition.isr().contains(preferred);
    }

    public static boolean leadsAny(MetadataImage image, int broker) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leader() == broker);
    }

    // ---- log reports from brokers

    /// Returns the records that follow from a registered broker's heartbeat: elections that were waiting for its
    /// log reports, and the leader epoch bumps that it requests.
    public List<MetadataRecord> reported(MetadataImage image, BrokerHeartbeatRequest request) {
        logs.heard(image, request);
        var records = electAmong(image, request.leaderlessLogs());
        request.usedEpochs()
                .forEach(used -> raiseEpoch(image, request.brokerId(), used).ifPresent(records::add));
        return records;
    }

    private List<MetadataRecord> electAmong(MetadataImage image, List<LeaderlessLog> reports) {
        var records = new ArrayList<MetadataRecord>();
        var byTopic = reports.stream()
                .collect(groupingBy(LeaderlessLog::topicId, mapping(LeaderlessLog::partition, toSet())));
        byTopic.forEach((id, numbers) -> {
            Predicate<PartitionImage> waits =
                    partition -> !partition.hasLeader() && numbers.contains(partition.partition());
            image.topic(id).ifPresent(topic -> addChanges(image, topic, waits, (_, _) -> {}, records));
        });
        return records;
    }

    /// Bumps the leader epoch only for the current leader, as a deposed one also finds later epochs in the remote
    /// tier.
    private static Optional<MetadataRecord> raiseEpoch(MetadataImage image, int broker, UsedEpoch used) {
        return image.topic(used.topicId())
                .flatMap(topic -> topic.partition(used.partition()))
                .filter(now -> now.leader() == broker && now.leaderEpoch() == used.currentLeaderEpoch())
                .filter(now -> used.highestEpoch() >= now.leaderEpoch() && used.highestEpoch() < Integer.MAX_VALUE)
                .map(now -> PartitionChange.renewal(used.topicId(), now, used.highestEpoch() + 1));
    }

    public List<ElectionWait> waits(MetadataImage image) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.hasLeader()
                                && partition.replicas().stream().anyMatch(broker -> image.mayLead(partition, broker)))
                        .map(partition -> waitOf(image, topic, partition)))
                .toList();
    }

    private ElectionWait waitOf(MetadataImage image, TopicImage topic, PartitionImage partition) {
        var id = new TopicPartition(topic.name(), partition.partition());
        return partition.isr().isEmpty() && partition.elr().isEmpty()
                ? new ElectionWait(id, logs.awaited(image, topic.id(), partition), true)
                : new ElectionWait(id, partition.candidates(), false);
    }

    // ---- disks

    /// Marks a broker's replicas as offline after a disk failure, and moves their leaderships. If no other replica
    /// can lead, this one stays eligible for when its disk returns.
    public List<MetadataRecord> loseDirectories(MetadataImage image, int broker, Set<TopicPartition> lost) {
        var records = new ArrayList<MetadataRecord>();
        for (var id : lost) {
            var topic = image.topic(id.topic());
            var partition = topic.flatMap(found -> found.partition(id.partition()));
            if (topic.isPresent()
                    && partition.isPresent()
                    && partition.get().replicas().contains(broker)) {
                var rules = ElectionConfig.of(image, id.topic(), staticConfig);
                new PartitionChange(
                                topic.get().id(),
                                partition.get(),
                                other -> other != broker && image.mayLead(partition.get(), other),
                                rules)
                        .directory(broker, PartitionImage.LOST_DIRECTORY)
                        .leave(Set.of(broker))
                        .decide()
                        .ifPresent(records::add);
            }
        }
        return records;
    }

    /// Clears the offline marks of a restarted broker, which looks for its replicas again.
    public List<MetadataRecord> directoriesAreBack(MetadataImage image, int broker) {
        return changes(
                image,
                partition -> partition.isLost(broker),
                (_, change) -> change.directory(broker, ReplicaAssignments.directory(image, broker)));
    }

    // ---- all partitions

    private List<MetadataRecord> changes(
            MetadataImage image,
            Predicate<PartitionImage> concerned,
            BiConsumer<PartitionImage, PartitionChange> change) {
        var records = new ArrayList<MetadataRecord>();
        image.topics().forEach(topic -> addChanges(image, topic, concerned, change, records));
        return records;
    }

    private void addChanges(
            MetadataImage image,
            TopicImage topic,
            Predicate<PartitionImage> concerned,
            BiConsumer<PartitionImage, PartitionChange> change,
            List<MetadataRecord> into) {
        var partitions = topic.partitions().stream().filter(concerned).toList();
        if (partitions.isEmpty()) {
            return;
        }
        var rules = ElectionConfig.of(image, topic.name(), staticConfig);
        for (var partition : partitions) {
            var changed = change(image, topic, partition, rules);
            change.accept(partition, changed);
            changed.decide().ifPresent(into::add);
        }
    }
}
