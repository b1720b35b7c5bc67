package io.highwater.broker.simulation;

import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.share.Acknowledgement;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.protocol.message.ShareAcknowledgeRequest;
import io.highwater.broker.protocol.message.ShareAcknowledgeResponse;
import io.highwater.broker.protocol.message.ShareFetchRequest;
import io.highwater.broker.protocol.message.ShareFetchResponse;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.wire.BufferRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/// A share consumer. It accepts most records, and releases, rejects or renews some. Occasionally it hangs, abandons its
/// records or leaves its group.
final class ShareMember {
    private static final long TIMEOUT_MS = 1_500;
    private static final long BACKOFF_MS = 50;

    private final List<TopicPartition> partitions;
    private final ShareHistory history;
    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final RandomGenerator random;
    private final Client client;
    private final Topology topology;
    /// The last share session epoch, by node id.
    private final Map<Integer, Integer> sessions = new HashMap<>();

    private List<Integer> assigned = List.of();
    private int epoch;
    private long nextHeartbeatMs;

    ShareMember(
            String name,
            List<TopicPartition> partitions,
            ShareHistory history,
            Simulation simulation,
            List<SimulatedNode> nodes,
            RandomGenerator random) {
        this.partitions = partitions;
        this.history = history;
        this.simulation = simulation;
        this.nodes = nodes;
        this.random = random;
        this.client = new Client(name, simulation);
        this.topology = new Topology(client, simulation);
    }

    /// Sends heartbeats and consumes for the rest of the run, on a fiber.
    void run() {
        while (true) {
            try {
                if (simulation.time().nowMs() >= nextHeartbeatMs) {
                    heartbeat();
                }
                if (!assigned.isEmpty() && fetch(partitions.get(assigned.get(random.nextInt(assigned.size()))))) {
                    continue;
                }
            } catch (Client.NoAnswerException _) {
                // The next request reveals the session's state.
            }
            partitions.forEach(topology::forget);
            simulation.fibers().sleepMs(BACKOFF_MS);
        }
    }

    private boolean happens(int onceIn) {
        return !simulation.isEnding() && random.nextInt(onceIn) == 0;
    }

    private void heartbeat() {
        nextHeartbeatMs = simulation.time().nowMs() + (assigned.isEmpty() ? BACKOFF_MS : 300);
        var find = new FindCoordinatorRequest().key(ShareWorkload.GROUP);
        int coordinator = client.ask(
                        simulation.anyNode(),
                        ApiKey.FIND_COORDINATOR,
                        3,
                        find,
                        FindCoordinatorResponse::read,
                        TIMEOUT_MS)
                .nodeId();
        if (coordinator < 0) {
            return;
        }
        var request = new ShareGroupHeartbeatRequest()
                .groupId(ShareWorkload.GROUP)
                .memberId(client.name())
                .memberEpoch(epoch > 0 && happens(15) ? -1 : epoch)
                .subscribedTopicNames(List.of(partitions.getFirst().topic()));
        var response = client.ask(
                coordinator, ApiKey.SHARE_GROUP_HEARTBEAT, 1, request, ShareGroupHeartbeatResponse::read, TIMEOUT_MS);
        switch (ErrorCode.of(response.errorCode())) {
            case NONE, UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH -> {
                epoch = Math.max(0, response.memberEpoch());
                assigned = Optional.ofNullable(response.assignment()).stream()
                        .flatMap(all -> all.topicPartitions().stream())
                        .flatMap(topic -> topic.partitions().stream())
                        .toList();
            }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> {}
            default -> throw new Violation("a share consumer would give up at " + response);
        }
    }

    /// Fetches from a partition, and returns whether the node served the request.
    private boolean fetch(TopicPartition partition) {
        Topology.Leader leader = topology.leaderOf(partition);
        var others = partitions.stream()
                .filter(one -> !one.equals(partition))
                .map(TopicPartition::partition)
                .toList();
        var request = new ShareFetchRequest()
                .groupId(ShareWorkload.GROUP)
                .memberId(client.name())
                .shareSessionEpoch(nextEpoch(leader))
                .maxWaitMs(100)
                .maxRecords(random.nextInt(1, 60))
                .maxBytes(simulation.payloads().fetchBytes(random))
                .shareAcquireMode((byte) random.nextInt(2))
                .topics(List.of(new ShareFetchRequest.FetchTopic()
                        .topicId(leader.topicId())
                        .partitions(
                                List.of(new ShareFetchRequest.FetchPartition().partitionIndex(partition.partition())))))
                .forgottenTopicsData(List.of(new ShareFetchRequest.ForgottenTopic()
                        .topicId(leader.topicId())
                        .partitions(others)));
        ShareHistory.Moment asked = now(partition, List.of(simulation.node(leader.node())));
        var response = client.ask(leader.node(), ApiKey.SHARE_FETCH, 2, request, ShareFetchResponse::read, TIMEOUT_MS);
        if (response.errorCode() != 0) {
            sessions.remove(leader.node());
            return false;
        }
        var data = response.responses().getFirst().partitions().getFirst();
        SortedMap<Long, String> acquired = acquired(data);
        acquired.values().forEach(value -> history.wasDelivered(value, asked));
        if (!acquired.isEmpty() && !happens(40)) {
            simulation.fibers().sleepMs(random.nextInt(happens(40) ? 1_500 : 10));
            acknowledge(partition, leader, acquired);
        }
        return data.errorCode() == 0;
    }

    private SortedMap<Long, String> acquired(ShareFetchResponse.PartitionData data) {
        var sent = new TreeMap<Long, String>();
        for (RecordBatch batch : RecordBatches.of(((BufferRecords) Objects.requireNonNull(data.records())).buffer())) {
            simulation.payloads().wasRead(batch);
            batch.records()
                    .forEachRemaining(
                            record -> sent.put(record.offset(), Payloads.text(Objects.requireNonNull(record.value()))));
        }
        var acquired = new TreeMap<Long, String>();
        for (var range : data.acquiredRecords()) {
            if (!LongStream.rangeClosed(range.firstOffset(), range.lastOffset()).allMatch(sent::containsKey)) {
                throw new Violation("%s came with the records %s".formatted(range, sent.keySet()));
            }
            acquired.putAll(sent.subMap(range.firstOffset(), range.lastOffset() + 1));
            if (range.deliveryCount() > 1) {
                simulation.reached(Situation.RECORD_REDELIVERED);
            }
        }
        return acquired;
    }

    private void acknowledge(TopicPartition partition, Topology.Leader leader, SortedMap<Long, String> acquired) {
        var said = new ShareAcknowledgeRequest.AcknowledgePartition().partitionIndex(partition.partition());
        var finishing = new ArrayList<String>();
        acquired.forEach((offset, value) -> {
            byte type = anyType();
            said.acknowledgementBatches()
                    .add(new ShareAcknowledgeRequest.AcknowledgementBatch()
                            .firstOffset(offset)
                            .lastOffset(offset)
                            .acknowledgeTypes(List.of(type)));
            if (type == Acknowledgement.ACCEPT) {
                history.wasHandled(value);
            }
            if (type == Acknowledgement.ACCEPT || type == Acknowledgement.REJECT) {
                finishing.add(value);
            }
        });
        var request = new ShareAcknowledgeRequest()
                .groupId(ShareWorkload.GROUP)
                .memberId(client.name())
                .shareSessionEpoch(happens(20) ? -1 : nextEpoch(leader))
                .isRenewAck(true)
                .topics(List.of(new ShareAcknowledgeRequest.AcknowledgeTopic()
                        .topicId(leader.topicId())
                        .partitions(List.of(said))));
        var response = client.ask(
                leader.node(), ApiKey.SHARE_ACKNOWLEDGE, 2, request, ShareAcknowledgeResponse::read, TIMEOUT_MS);
        if (response.errorCode() == 0
                && response.responses().getFirst().partitions().getFirst().errorCode() == 0) {
            finishing.forEach(value -> history.wasFinished(value, now(partition, nodes)));
        }
    }

    private byte anyType() {
        if (happens(6)) {
            return happens(3) ? Acknowledgement.REJECT : Acknowledgement.RELEASE;
        }
        return happens(100) ? Acknowledgement.RENEW : Acknowledgement.ACCEPT;
    }

    private int nextEpoch(Topology.Leader leader) {
        return sessions.merge(leader.node(), 0, (last, _) -> last + 1);
    }

    /// Returns the time and the latest leader epoch known to these nodes; share group responses omit the epoch.
    private ShareHistory.Moment now(TopicPartition partition, List<SimulatedNode> witnesses) {
        int leaderEpoch = witnesses.stream()
                .flatMap(node -> Optional.ofNullable(node.broker()).stream())
                .flatMap(broker -> broker.parts().metadata().partition(partition).stream())
                .mapToInt(PartitionImage::leaderEpoch)
                .max()
                .orElse(-1);
        return new ShareHistory.Moment(simulation.time().nowMs(), leaderEpoch);
    }
}
