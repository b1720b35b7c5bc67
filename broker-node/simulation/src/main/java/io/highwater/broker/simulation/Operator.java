package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AddRaftVoterRequest;
import io.highwater.broker.protocol.message.AddRaftVoterResponse;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.highwater.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.highwater.broker.protocol.message.DescribeQuorumRequest;
import io.highwater.broker.protocol.message.DescribeQuorumResponse;
import io.highwater.broker.protocol.message.RemoveRaftVoterRequest;
import io.highwater.broker.protocol.message.RemoveRaftVoterResponse;
import io.highwater.broker.protocol.wire.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/// A simulated operator, who reassigns partitions and adds or removes voters, regardless of faults.
final class Operator {
    private static final String METADATA = "__cluster_metadata";
    private static final int TIMEOUT_MS = 3_000;
    /// The smallest quorum that tolerates the loss of a voter.
    private static final int FEWEST_VOTERS = 3;

    private final List<TopicPartition> partitions;
    private final Settings settings;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Client client;

    Operator(List<TopicPartition> partitions, Settings settings, Simulation simulation, RandomGenerator random) {
        this.partitions = partitions;
        this.settings = settings;
        this.simulation = simulation;
        this.random = random;
        this.client = new Client("operator", simulation);
    }

    /// Reassigns partitions and changes voters until the simulation ends, on a fiber.
    void run() {
        while (!simulation.isEnding()) {
            simulation.fibers().sleepMs(random.nextInt(50, 2_000));
            try {
                // Upkeep replaces disks, and a removed voter cannot start on a new one without reconfiguration.
                if (random.nextBoolean() || settings.hasUpkeep()) {
                    move(partitions.get(random.nextInt(partitions.size())));
                } else {
                    changeVoters();
                }
            } catch (Client.NoAnswerException _) {
                // The change may or may not have been applied; either is fine.
            }
        }
    }

    private <R> R ask(ApiKey key, int version, Message request, Client.Reading<R> reading) {
        return client.ask(simulation.anyNode(), key, version, request, reading, TIMEOUT_MS);
    }

    private void move(TopicPartition partition) {
        var all = new ArrayList<Integer>();
        for (int node = 1; node <= settings.nodes(); node++) {
            all.add(node);
        }
        Collections.shuffle(all, new Random(random.nextLong()));
        List<Integer> wanted = List.copyOf(all.subList(0, settings.replicas()));
        var plan = new AlterPartitionReassignmentsRequest.ReassignablePartition()
                .partitionIndex(partition.partition())
                .replicas(wanted);
        var topic = new AlterPartitionReassignmentsRequest.ReassignableTopic()
                .name(partition.topic())
                .partitions(List.of(plan));
        var answer = ask(
                ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                0,
                new AlterPartitionReassignmentsRequest().timeoutMs(TIMEOUT_MS).topics(List.of(topic)),
                AlterPartitionReassignmentsResponse::read);
        simulation.note("%s is to move to %s: %s", partition, wanted, ErrorCode.of(answer.errorCode()));
    }

    private void changeVoters() {
        var partition = new DescribeQuorumRequest.PartitionData().partitionIndex(0);
        var topic = new DescribeQuorumRequest.TopicData().topicName(METADATA).partitions(List.of(partition));
        var quorum = ask(
                ApiKey.DESCRIBE_QUORUM,
                2,
                new DescribeQuorumRequest().topics(List.of(topic)),
                DescribeQuorumResponse::read);
        if (quorum.errorCode() != 0 || quorum.topics().isEmpty()) {
            return;
        }
        var found = quorum.topics().getFirst().partitions().getFirst();
        if (found.currentVoters().size() > FEWEST_VOTERS) {
            remove(found.currentVoters()
                    .get(random.nextInt(found.currentVoters().size())));
        } else if (!found.observers().isEmpty()) {
            add(found.observers().get(random.nextInt(found.observers().size())));
        }
    }

    private void add(DescribeQuorumResponse.ReplicaState observer) {
        var place = new AddRaftVoterRequest.Listener()
                .name(SimulatedNode.LISTENER)
                .host(simulation.node(observer.replicaId()).host())
                .port(SimulatedNode.PORT);
        var request = new AddRaftVoterRequest()
                .timeoutMs(TIMEOUT_MS)
                .voterId(observer.replicaId())
                .voterDirectoryId(observer.replicaDirectoryId())
                .listeners(List.of(place));
        var answer = ask(ApiKey.ADD_RAFT_VOTER, 0, request, AddRaftVoterResponse::read);
        simulation.note("node %s is to vote: %s", observer.replicaId(), ErrorCode.of(answer.errorCode()));
    }

    private void remove(DescribeQuorumResponse.ReplicaState voter) {
        var request =
                new RemoveRaftVoterRequest().voterId(voter.replicaId()).voterDirectoryId(voter.replicaDirectoryId());
        var answer = ask(ApiKey.REMOVE_RAFT_VOTER, 0, request, RemoveRaftVoterResponse::read);
        simulation.note("node %s is to vote no longer: %s", voter.replicaId(), ErrorCode.of(answer.errorCode()));
    }
}
