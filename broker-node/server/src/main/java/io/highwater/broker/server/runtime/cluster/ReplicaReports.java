package io.highwater.broker.server.runtime.cluster;

import io.highwater.broker.log.epoch.LeaderEpochCache;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.EpochStart;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.LeaderlessLog;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest.UsedEpoch;
import io.highwater.broker.server.runtime.partition.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/// The replica reports that this broker's heartbeats carry to the controller. A report is kept until its replica
/// changes role.
///
/// Thread-safety: any thread; a partition must be passed in on its own shard.
public final class ReplicaReports {
    /// Maximum leader epochs in a report. They must reach back to the last committed record; one or two usually do.
    private static final int MAX_EPOCHS = 8;

    /// Maximum reports of each kind per heartbeat, which must stay within the controller's request size limit.
    private static final int PORTION = 1_000;

    private final SequencedMap<TopicPartition, LeaderlessLog> logs = new LinkedHashMap<>();
    private final SequencedMap<TopicPartition, UsedEpoch> usedEpochs = new LinkedHashMap<>();
    private volatile Runnable onFirst = () -> {};

    /// Sets the listener that is called when a report is added while there were none.
    public void onFirst(Runnable listener) {
        onFirst = listener;
    }

    /// Reports the log of a leaderless partition, so that the controller can compare the replicas' logs.
    public void leaderless(Partition partition) {
        LeaderEpochCache epochs = partition.log().epochs();
        add(
                logs,
                partition,
                new LeaderlessLog()
                        .topicId(partition.topicId())
                        .partition(partition.id().partition())
                        .currentLeaderEpoch(partition.leaderEpoch())
                        .endOffset(partition.nextOffset())
                        .highWatermark(partition.highWatermark())
                        .epochs(IntStream.range(Math.max(0, epochs.count() - MAX_EPOCHS), epochs.count())
                                .mapToObj(i -> new EpochStart()
                                        .epoch(epochs.epochAt(i))
                                        .startOffset(epochs.startOffsetAt(i)))
                                .toList()));
    }

    /// Requests a leader epoch above `usedEpoch` for a partition that this node leads.
    public void needsEpochAbove(Partition partition, int usedEpoch) {
        add(
                usedEpochs,
                partition,
                new UsedEpoch()
                        .topicId(partition.topicId())
                        .partition(partition.id().partition())
                        .currentLeaderEpoch(partition.leaderEpoch())
                        .highestEpoch(usedEpoch));
    }

    private synchronized <T> void add(Map<TopicPartition, T> reports, Partition partition, T report) {
        boolean isFirst = isEmpty();
        reports.put(partition.id(), report);
        if (isFirst) {
            onFirst.run();
        }
    }

    public synchronized void withdraw(TopicPartition partition) {
        logs.remove(partition);
        usedEpochs.remove(partition);
    }

    public synchronized boolean isEmpty() {
        return logs.isEmpty() && usedEpochs.isEmpty();
    }

    /// Creates a heartbeat with only the reports set. If there are too many, successive calls rotate through them.
    public synchronized BrokerHeartbeatRequest toHeartbeat() {
        return new BrokerHeartbeatRequest().leaderlessLogs(nextPortion(logs)).usedEpochs(nextPortion(usedEpochs));
    }

    private static <T> List<T> nextPortion(SequencedMap<TopicPartition, T> reports) {
        var portion = new ArrayList<T>();
        while (portion.size() < Math.min(PORTION, reports.size())) {
            var next = reports.pollFirstEntry();
            reports.putLast(next.getKey(), next.getValue());
            portion.add(next.getValue());
        }
        return portion;
    }
}
