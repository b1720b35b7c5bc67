package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.protocol.message.HeartbeatRequest;
import io.highwater.broker.protocol.message.HeartbeatResponse;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.protocol.message.LeaveGroupRequest;
import io.highwater.broker.protocol.message.LeaveGroupResponse;
import io.highwater.broker.protocol.message.OffsetCommitRequest;
import io.highwater.broker.protocol.message.OffsetCommitResponse;
import io.highwater.broker.protocol.message.OffsetFetchRequest;
import io.highwater.broker.protocol.message.OffsetFetchResponse;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import io.highwater.broker.protocol.message.SyncGroupResponse;
import io.highwater.broker.protocol.wire.Message;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A group member that uses the classic protocol: joins, receives its assignment, reads from the committed offsets, and
/// commits. It occasionally leaves and rejoins.
final class GroupMember {
    private static final String PROTOCOL = "range";
    private static final long REQUEST_TIMEOUT_MS = 6_000;
    private static final int SESSION_TIMEOUT_MS = 1_500;
    private static final int REBALANCE_TIMEOUT_MS = 3_000;
    private static final long HEARTBEAT_MS = 300;
    private static final long BACKOFF_MS = 50;
    private static final Set<ErrorCode> FIND_AGAIN = EnumSet.of(
            ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_NOT_AVAILABLE, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    private static final Set<ErrorCode> JOIN_AGAIN =
            EnumSet.of(ErrorCode.REBALANCE_IN_PROGRESS, ErrorCode.ILLEGAL_GENERATION, ErrorCode.UNKNOWN_MEMBER_ID);
    /// The errors that report a failed write of the coordinator.
    private static final Set<ErrorCode> TRY_AGAIN =
            EnumSet.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.KAFKA_STORAGE_ERROR, ErrorCode.UNKNOWN_SERVER_ERROR);

    private final String group;
    private final List<TopicPartition> partitions;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Client client;
    private final List<Reader> readers = new ArrayList<>();
    private String memberId = "";
    private int generation = -1;
    private int coordinator = -1;

    /// @param partitions all partitions that the group consumes, from one topic
    GroupMember(
            String group, String name, List<TopicPartition> partitions, Simulation simulation, RandomGenerator random) {
        this.group = group;
        this.partitions = partitions;
        this.simulation = simulation;
        this.random = random;
        this.client = new Client(name, simulation);
    }

    /// Thrown for a coordinator error that requires a rejoin or a retry.
    private static final class TurnedAwayException extends RuntimeException {
        private static final long serialVersionUID = 1;

        TurnedAwayException(ErrorCode error) {
            super(error.name(), null, false, false);
        }
    }

    /// Joins the group and consumes for the rest of the run, on a fiber.
    void run() {
        while (true) {
            try {
                if (coordinator < 0) {
                    find();
                }
                join();
                resume();
                consume();
            } catch (Client.NoAnswerException _) {
                coordinator = -1;
                simulation.fibers().sleepMs(BACKOFF_MS);
            } catch (TurnedAwayException _) {
                simulation.fibers().sleepMs(BACKOFF_MS);
            }
        }
    }

    private <R> R ask(ApiKey key, int version, Message request, Client.Reading<R> reading) {
        return client.ask(coordinator, key, version, request, reading, REQUEST_TIMEOUT_MS);
    }

    /// Throws on any error, after resetting the coordinator or member id if the error requires it.
    private void check(int code) {
        ErrorCode error = ErrorCode.of((short) code);
        if (error == ErrorCode.NONE) {
            return;
        }
        if (FIND_AGAIN.contains(error)) {
            coordinator = -1;
        } else if (error == ErrorCode.UNKNOWN_MEMBER_ID) {
            memberId = "";
        } else if (!JOIN_AGAIN.contains(error) && !TRY_AGAIN.contains(error)) {
            throw new Violation("%s of group %s was refused with %s".formatted(client.name(), group, error));
        }
        throw new TurnedAwayException(error);
    }

    private void find() {
        var request = new FindCoordinatorRequest().coordinatorKeys(List.of(group));
        var found = client.ask(
                        simulation.anyNode(),
                        ApiKey.FIND_COORDINATOR,
                        4,
                        request,
                        FindCoordinatorResponse::read,
                        REQUEST_TIMEOUT_MS)
                .coordinators()
                .getFirst();
        check(found.errorCode());
        coordinator = found.nodeId();
    }

    private void join() {
        generation = -1;
        var protocol =
                new JoinGroupRequest.JoinGroupRequestProtocol().name(PROTOCOL).metadata(new byte[0]);
        var request = new JoinGroupRequest()
                .groupId(group)
                .memberId(memberId)
                .sessionTimeoutMs(SESSION_TIMEOUT_MS)
                .rebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .protocolType("consumer")
                .protocols(List.of(protocol));
        JoinGroupResponse joined = ask(ApiKey.JOIN_GROUP, 9, request, JoinGroupResponse::read);
        if (joined.errorCode() == ErrorCode.MEMBER_ID_REQUIRED.code()) {
            memberId = joined.memberId();
            join();
            return;
        }
        check(joined.errorCode());
        memberId = joined.memberId();
        sync(joined);
    }

    private void sync(JoinGroupResponse joined) {
        var assignments = new ArrayList<SyncGroupRequest.SyncGroupRequestAssignment>();
        if (joined.leader().equals(memberId)) {
            int count = joined.members().size();
            for (int member = 0; member < count; member++) {
                assignments.add(new SyncGroupRequest.SyncGroupRequestAssignment()
                        .memberId(joined.members().get(member).memberId())
                        .assignment(share(member, count)));
            }
        }
        var request = new SyncGroupRequest()
                .groupId(group)
                .generationId(joined.generationId())
                .memberId(memberId)
                .protocolType("consumer")
                .protocolName(PROTOCOL)
                .assignments(assignments);
        SyncGroupResponse response = ask(ApiKey.SYNC_GROUP, 5, request, SyncGroupResponse::read);
        check(response.errorCode());
        generation = joined.generationId();
        readers.clear();
        for (byte partition : response.assignment()) {
            readers.add(new Reader(client.name(), partitions.get(partition), simulation, random));
        }
        simulation.note(
                "%s has %s partitions of %s in generation %s", client.name(), readers.size(), group, generation);
    }

    /// Returns a member's assignment: the indexes of its partitions in the list, one byte each.
    private byte[] share(int member, int members) {
        var share = new ArrayList<Integer>();
        for (int partition = member; partition < partitions.size(); partition += members) {
            share.add(partition);
        }
        byte[] bytes = new byte[share.size()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = share.get(i).byteValue();
        }
        return bytes;
    }

    /// Resumes from the group's committed offsets, which must not be lower than the last acknowledged commits.
    private void resume() {
        for (Reader reader : readers) {
            TopicPartition partition = reader.partition();
            long known = simulation.history().committed(group, partition);
            var topic = new OffsetFetchRequest.OffsetFetchRequestTopics()
                    .name(partition.topic())
                    .partitionIndexes(List.of(partition.partition()));
            var request = new OffsetFetchRequest()
                    .groups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                            .groupId(group)
                            .topics(List.of(topic))));
            var answer = ask(ApiKey.OFFSET_FETCH, 8, request, OffsetFetchResponse::read)
                    .groups()
                    .getFirst();
            check(answer.errorCode());
            var found = answer.topics().getFirst().partitions().getFirst();
            check(found.errorCode());
            if (found.committedOffset() < known) {
                throw new Violation("group %s had committed offset %s of %s and finds %s now"
                        .formatted(group, known, partition, found.committedOffset()));
            }
            reader.seek(Math.max(0, found.committedOffset()));
        }
    }

    private void consume() {
        int mine = generation;
        while (true) {
            readers.forEach(Reader::fetch);
            if (readers.isEmpty()) {
                simulation.fibers().sleepMs(BACKOFF_MS);
            }
            if (generation != mine) {
                throw new TurnedAwayException(ErrorCode.REBALANCE_IN_PROGRESS);
            }
            if (random.nextInt(3) == 0) {
                commit();
            }
            if (!simulation.isEnding() && random.nextInt(60) == 0) {
                leave();
            }
        }
    }

    /// Sends heartbeats on a separate fiber and connection, so that a slow fetch cannot delay them.
    void beat() {
        var pulse = new Client(client.name(), simulation);
        while (true) {
            simulation.fibers().sleepMs(HEARTBEAT_MS);
            if (coordinator < 0 || generation < 0) {
                continue;
            }
            int mine = generation;
            var request =
                    new HeartbeatRequest().groupId(group).memberId(memberId).generationId(mine);
            try {
                short error = pulse.ask(
                                coordinator, ApiKey.HEARTBEAT, 4, request, HeartbeatResponse::read, SESSION_TIMEOUT_MS)
                        .errorCode();
                if (error != 0 && generation == mine) {
                    generation = -1;
                }
            } catch (Client.NoAnswerException _) {
                // The next heartbeat may succeed.
            }
        }
    }

    private void commit() {
        int mine = generation;
        for (Reader reader : readers) {
            TopicPartition partition = reader.partition();
            long offset = reader.position();
            var topic = new OffsetCommitRequest.OffsetCommitRequestTopic()
                    .name(partition.topic())
                    .partitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition()
                            .partitionIndex(partition.partition())
                            .committedOffset(offset)));
            var request = new OffsetCommitRequest()
                    .groupId(group)
                    .memberId(memberId)
                    .generationIdOrMemberEpoch(mine)
                    .topics(List.of(topic));
            check(ask(ApiKey.OFFSET_COMMIT, 9, request, OffsetCommitResponse::read)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .errorCode());
            simulation.history().committed(group, partition, offset);
        }
    }

    private void leave() {
        var identity = new LeaveGroupRequest.MemberIdentity().memberId(memberId);
        var request = new LeaveGroupRequest().groupId(group).members(List.of(identity));
        check(ask(ApiKey.LEAVE_GROUP, 5, request, LeaveGroupResponse::read).errorCode());
        memberId = "";
        simulation.fibers().sleepMs(random.nextInt(1, 500));
        throw new TurnedAwayException(ErrorCode.NONE);
    }
}
