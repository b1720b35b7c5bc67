package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.highwater.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.message.OffsetFetchResponse;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A group member that uses the consumer protocol. One fiber sends heartbeats; the other follows the assignment, reads
/// from the committed offsets, and commits. It subscribes by name or by regular expression, and occasionally leaves and
/// rejoins.
final class ConsumerGroupMember {
    private static final long REQUEST_TIMEOUT_MS = 1_500;
    private static final int REBALANCE_TIMEOUT_MS = 3_000;
    private static final long BACKOFF_MS = 50;
    private static final Set<ErrorCode> FIND_AGAIN = EnumSet.of(
            ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_NOT_AVAILABLE, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    private static final Set<ErrorCode> FENCED = EnumSet.of(ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.FENCED_MEMBER_EPOCH);

    /// The errors of an offset request that a change of the group has made stale.
    private static final Set<ErrorCode> OVERTAKEN =
            EnumSet.of(ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.STALE_MEMBER_EPOCH);

    private final String group;
    private final List<TopicPartition> partitions;
    private final Grants grants;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Client client;
    private final Client pulse;
    private final boolean usesRegex;

    /// The coordinator's latest assignment, by partition; `owned` has the partitions not yet revoked.
    private final Map<Integer, Grants.Grant> assigned = new TreeMap<>();

    private final Map<Integer, Grants.Grant> owned = new TreeMap<>();
    private Uuid topicId = Uuid.ZERO;
    private int lives;
    private int epoch;
    private int coordinator = -1;

    /// @param partitions all partitions that the group consumes, from one topic
    ConsumerGroupMember(
            String group,
            String name,
            List<TopicPartition> partitions,
            Grants grants,
            Simulation simulation,
            RandomGenerator random) {
        this.group = group;
        this.partitions = partitions;
        this.grants = grants;
        this.simulation = simulation;
        this.random = random;
        this.client = new Client(name, simulation);
        this.pulse = new Client(name, simulation);
        this.usesRegex = random.nextBoolean();
    }

    // ---- heartbeats

    /// Sends heartbeats for the rest of the run, on a fiber.
    void beat() {
        while (true) {
            long pauseMs = BACKOFF_MS;
            try {
                if (coordinator < 0) {
                    find();
                } else if (epoch > 0 && !simulation.isEnding() && random.nextInt(12) == 0) {
                    leave();
                } else {
                    pauseMs = heartbeat();
                }
            } catch (Client.NoAnswerException _) {
                coordinator = -1;
            }
            simulation.fibers().sleepMs(pauseMs);
        }
    }

    private void find() {
        var request = new FindCoordinatorRequest().coordinatorKeys(List.of(group));
        var found = pulse.ask(
                        simulation.anyNode(),
                        ApiKey.FIND_COORDINATOR,
                        4,
                        request,
                        FindCoordinatorResponse::read,
                        REQUEST_TIMEOUT_MS)
                .coordinators()
                .getFirst();
        coordinator = isFine(found.errorCode(), Set.of()) ? found.nodeId() : -1;
    }

    /// Sends a heartbeat, and returns the milliseconds until the next one.
    private long heartbeat() {
        String topic = partitions.getFirst().topic();
        var using = new ConsumerGroupHeartbeatRequest.TopicPartitions()
                .topicId(topicId)
                .partitions(List.copyOf(owned.keySet()));
        var overtaken = owned.values().stream().filter(grants::isOvertaken).toList();
        ConsumerGroupHeartbeatResponse response = send(request()
                .rebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .subscribedTopicNames(usesRegex ? List.of() : List.of(topic))
                .subscribedTopicRegex(usesRegex ? topic.charAt(0) + ".*" : "")
                .topicPartitions(owned.isEmpty() ? List.of() : List.of(using)));
        if (FENCED.contains(ErrorCode.of(response.errorCode()))) {
            dropEverything();
        }
        if (!isFine(response.errorCode(), FENCED)) {
            return BACKOFF_MS;
        }
        if (!overtaken.isEmpty()) {
            throw new Violation("a member is still accepted although others were given its partitions: " + overtaken);
        }
        take(response);
        return response.heartbeatIntervalMs();
    }

    private void take(ConsumerGroupHeartbeatResponse response) {
        if (response.memberEpoch() < epoch) {
            throw new Violation(
                    "the epoch of %s fell from %s to %s".formatted(memberId(), epoch, response.memberEpoch()));
        }
        if (epoch == 0) {
            grants.joined(response.memberEpoch());
        }
        epoch = response.memberEpoch();
        assigned.clear();
        for (var topic : Objects.requireNonNull(response.assignment()).topicPartitions()) {
            topicId = topic.topicId();
            for (int partition : topic.partitions()) {
                Grants.Grant grant =
                        owned.computeIfAbsent(partition, _ -> new Grants.Grant(partition, memberId(), epoch));
                assigned.put(partition, grant);
                grants.add(grant);
            }
        }
    }

    private void leave() {
        var request = request().memberEpoch(-1);
        dropEverything();
        lives++;
        isFine(send(request).errorCode(), FENCED);
    }

    private void dropEverything() {
        epoch = 0;
        assigned.clear();
        owned.clear();
    }

    private String memberId() {
        return client.name() + "." + lives;
    }

    private ConsumerGroupHeartbeatRequest request() {
        return new ConsumerGroupHeartbeatRequest()
                .groupId(group)
                .memberId(memberId())
                .memberEpoch(epoch);
    }

    private ConsumerGroupHeartbeatResponse send(ConsumerGroupHeartbeatRequest request) {
        return pulse.ask(
                coordinator,
                ApiKey.CONSUMER_GROUP_HEARTBEAT,
                1,
                request,
                ConsumerGroupHeartbeatResponse::read,
                REQUEST_TIMEOUT_MS);
    }

    /// Whether there is no error. An error that is fatal for a real client is a violation.
    private boolean isFine(short code, Set<ErrorCode> expected) {
        ErrorCode error = ErrorCode.of(code);
        if (FIND_AGAIN.contains(error)) {
            coordinator = -1;
        } else if (error != ErrorCode.NONE && !expected.contains(error)) {
            throw new Violation("%s of group %s was refused with %s".formatted(memberId(), group, error));
        }
        return error == ErrorCode.NONE;
    }

    // ---- reading

    /// Consumes the assigned partitions for the rest of the run, on a fiber.
    void run() {
        var readers = new HashMap<Grants.Grant, Reader>();
        while (true) {
            owned.keySet().retainAll(assigned.keySet());
            readers.keySet().retainAll(owned.values());
            try {
                for (Grants.Grant grant : List.copyOf(owned.values())) {
                    read(grant, readers);
                }
            } catch (Client.NoAnswerException _) {
                // The heartbeat fiber rediscovers the coordinator.
            }
            simulation.fibers().sleepMs(BACKOFF_MS);
        }
    }

    private void read(Grants.Grant grant, Map<Grants.Grant, Reader> readers) {
        Reader reader = readers.get(grant);
        if (reader == null) {
            resume(partitions.get(grant.partition())).ifPresent(resumed -> readers.put(grant, resumed));
        } else {
            reader.fetch();
            if (coordinator >= 0 && owned.containsValue(grant)) {
                commit(reader);
            }
        }
    }

    /// Resumes from the group's committed offset, which must not be lower than the last acknowledged commit.
    private Optional<Reader> resume(TopicPartition partition) {
        if (coordinator < 0) {
            return Optional.empty();
        }
        long known = simulation.history().committed(group, partition);
        var topic = new OffsetFetchRequest.OffsetFetchRequestTopics()
                .name(partition.topic())
                .partitionIndexes(List.of(partition.partition()));
        var asked = new OffsetFetchRequest.OffsetFetchRequestGroup()
                .groupId(group)
                .memberId(memberId())
                .memberEpoch(epoch)
                .topics(List.of(topic));
        var request = new OffsetFetchRequest().groups(List.of(asked)).requireStable(true);
        var answer = client.ask(
                        coordinator, ApiKey.OFFSET_FETCH, 9, request, OffsetFetchResponse::read, REQUEST_TIMEOUT_MS)
                .groups()
                .getFirst();
        if (!isFine(answer.errorCode(), OVERTAKEN)) {
            return Optional.empty();
        }
        var found = answer.topics().getFirst().partitions().getFirst();
        if (!isFine(found.errorCode(), Set.of(ErrorCode.UNSTABLE_OFFSET_COMMIT))) {
            return Optional.empty();
        }
        if (found.committedOffset() < known) {
            throw new Violation("group %s had committed offset %s of %s and finds %s now"
                    .formatted(group, known, partition, found.committedOffset()));
        }
        var reader = new Reader(client.name(), partition, simulation, random);
        reader.seek(Math.max(0, found.committedOffset()));
        return Optional.of(reader);
    }

    private void commit(Reader reader) {
        TopicPartition partition = reader.partition();
        long offset = reader.position();
        var topic = new OffsetCommitRequest.OffsetCommitRequestTopic()
                .name(partition.topic())
                .partitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition()
                        .partitionIndex(partition.partition())
                        .committedOffset(offset)));
        var request = new OffsetCommitRequest()
                .groupId(group)
                .memberId(memberId())
                .generationIdOrMemberEpoch(epoch)
                .topics(List.of(topic));
        var answer = client.ask(
                coordinator, ApiKey.OFFSET_COMMIT, 9, request, OffsetCommitResponse::read, REQUEST_TIMEOUT_MS);
        if (isFine(answer.topics().getFirst().partitions().getFirst().errorCode(), OVERTAKEN)) {
            simulation.history().committed(group, partition, offset);
            grants.committed();
        }
    }
}
