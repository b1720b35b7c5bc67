package io.highwater.listeners.internal.position;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;

/// Finds partitions that a running consumer does not read, which Kafka's client does not report.
///
/// It recovers from one cause: a commit for a deleted topic can reach a new topic of the same name, with the old leader
/// epoch. A consumer that has seen this commit ignores the new leader as outdated, so commit and consumer are replaced.
///
/// Thread-safety: [#check] and [#reset] by one thread; the rest by any.
public final class StallMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);

    /// Time without progress that counts as a stall, in addition to the poll timeout and `fetch.max.wait.ms`.
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final LostRecordsReporter losses;
    private final LongSupplier nowNs;
    private final Collection<Member> members = new ConcurrentLinkedQueue<>();
    private final Map<Access, Admin> admins = new ConcurrentHashMap<>();

    /// A consumer's connection settings and isolation level. Listeners may differ in cluster or credentials.
    public record Access(Map<String, Object> adminSettings, IsolationLevel isolation) {}

    private record Member(
            MonitoredConsumer consumer,
            String group,
            MessageListenerContainer container,
            Access access,
            StallDetector detector) {}

    public StallMonitor(LostRecordsReporter losses, LongSupplier nowNs) {
        this.losses = losses;
        this.nowNs = nowNs;
    }

    public MonitoredConsumer addTo(
            Consumer<byte[], byte[]> consumer,
            String group,
            MessageListenerContainer container,
            Access access,
            Duration fetchMaxWait) {
        var monitored = new MonitoredConsumer(consumer, nowNs);
        var limit = LIMIT.plus(fetchMaxWait)
                .plusMillis(container.getContainerProperties().getPollTimeout());
        members.add(new Member(monitored, group, container, access, new StallDetector(monitored, group, limit)));
        return monitored;
    }

    /// Describes the stalled partitions, for the health indicator.
    public List<String> waitingFor() {
        return members.stream()
                .filter(member -> !member.consumer().isClosed())
                .flatMap(member -> member.detector().stalls())
                .sorted()
                .toList();
    }

    /// Queries the clusters, which may take some seconds. Returns the containers that the caller must restart.
    public Set<MessageListenerContainer> check() throws InterruptedException {
        members.removeIf(member -> member.consumer().isClosed());
        var byAccess = members.stream()
                .filter(member -> !member.consumer().positions().isEmpty())
                .collect(Collectors.groupingBy(Member::access));
        admins.keySet().stream().filter(access -> !byAccess.containsKey(access)).forEach(this::disconnect);
        var restarts = new HashSet<MessageListenerContainer>();
        for (var cluster : byAccess.entrySet()) {
            try {
                check(cluster.getKey(), cluster.getValue(), restarts);
            } catch (ExecutionException | KafkaException e) {
                // The consumers use the same settings, and report such errors themselves.
                LOG.debug("could not check the progress of the listeners", e);
                disconnect(cluster.getKey());
            }
        }
        return restarts;
    }

    /// Clears the detected stalls, and closes the admin clients.
    public void reset() {
        members.forEach(member -> member.detector().reset());
        admins.keySet().forEach(this::disconnect);
    }

    private void check(Access access, List<Member> readers, Set<MessageListenerContainer> restarts)
            throws ExecutionException, InterruptedException {
        var admin = admins.computeIfAbsent(access, _ -> Admin.create(access.adminSettings()));
        var ends = endsOf(readers, admin, access.isolation());
        for (var member : readers) {
            for (var partition : member.detector().check(ends)) {
                if (resetIfTopicIsNew(member, partition, Objects.requireNonNull(ends.get(partition)), admin)) {
                    members.remove(member);
                    restarts.add(member.container());
                }
            }
        }
        if (ends.containsValue(LogEnd.NO_LEADER)
                || readers.stream()
                        .anyMatch(member -> member.detector().stalls().findAny().isPresent())) {
            disconnect(access); // An admin client caches leaders, even dead or deposed ones.
        }
    }

    private static Map<TopicPartition, LogEnd> endsOf(List<Member> readers, Admin admin, IsolationLevel isolation)
            throws InterruptedException {
        var wanted = new HashMap<TopicPartition, OffsetSpec>();
        readers.forEach(member -> member.consumer()
                .positions()
                .keySet()
                .forEach(partition -> wanted.put(partition, OffsetSpec.latest())));
        var answers = admin.listOffsets(wanted, new ListOffsetsOptions(isolation));
        var ends = new HashMap<TopicPartition, LogEnd>();
        for (var partition : wanted.keySet()) {
            try {
                var end = answers.partitionResult(partition).get();
                ends.put(partition, new LogEnd(end.offset(), end.leaderEpoch().orElse(-1)));
            } catch (ExecutionException e) {
                LOG.debug("could not look up the end of {}", partition, e);
                if (e.getCause() instanceof RetriableException) {
                    ends.put(partition, LogEnd.NO_LEADER);
                }
            }
        }
        return ends;
    }

    /// Schedules an offset reset if the topic was recreated, and returns whether it was. Without a commit that
    /// belongs to the new topic, the group starts at its beginning, regardless of `auto.offset.reset`.
    private boolean resetIfTopicIsNew(Member member, TopicPartition partition, LogEnd end, Admin admin)
            throws ExecutionException, InterruptedException {
        if (end.equals(LogEnd.NO_LEADER)) {
            return false;
        }
        var group = member.group();
        var committed = Optional.ofNullable(admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition));
        var committedEpoch = committed.flatMap(OffsetAndMetadata::leaderEpoch);
        if (!end.lacksEpoch(Math.max(member.consumer().leaderEpoch(partition), committedEpoch.orElse(-1)))) {
            return false;
        }
        long position = committed.map(OffsetAndMetadata::offset).orElse(0L);
        if (committedEpoch.filter(epoch -> !end.lacksEpoch(epoch)).isPresent()) {
            member.consumer().commitAtStop(partition, position, () -> {});
        } else {
            var start = admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
            var loss = new Loss(
                    Loss.Cause.TRUNCATED,
                    position,
                    new OffsetReset(new GroupPartition(group, partition), start, start, 0));
            member.consumer().commitAtStop(partition, start, () -> losses.report(loss));
        }
        LOG.warn(
                "the group {} has the leader epoch of an earlier topic in {}; restarting its listener",
                group,
                partition);
        return true;
    }

    private void disconnect(Access access) {
        var admin = admins.remove(access);
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
