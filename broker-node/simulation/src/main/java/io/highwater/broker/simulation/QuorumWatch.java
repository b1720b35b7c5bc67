package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.DescribeQuorumRequest;
import io.highwater.broker.protocol.message.DescribeQuorumResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Polls the nodes for the quorum's state, and checks that all report the same leader per epoch, and that committed
/// records stay committed.
final class QuorumWatch {
    private static final String TOPIC = "__cluster_metadata";
    private static final long TIMEOUT_MS = 1_000;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final Client client;
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private long committed;

    QuorumWatch(Simulation simulation, RandomGenerator random) {
        this.simulation = simulation;
        this.random = random;
        this.client = new Client("watch", simulation);
    }

    /// Describes and checks the quorum at random intervals, on a fiber.
    void run() {
        var partition = new DescribeQuorumRequest.PartitionData().partitionIndex(0);
        var request = new DescribeQuorumRequest()
                .topics(List.of(
                        new DescribeQuorumRequest.TopicData().topicName(TOPIC).partitions(List.of(partition))));
        while (true) {
            simulation.fibers().sleepMs(random.nextInt(10, 200));
            try {
                long known = committed;
                var answer = client.ask(
                        simulation.anyNode(),
                        ApiKey.DESCRIBE_QUORUM,
                        0,
                        request,
                        DescribeQuorumResponse::read,
                        TIMEOUT_MS);
                if (answer.errorCode() == 0 && !answer.topics().isEmpty()) {
                    take(answer.topics().getFirst().partitions().getFirst(), known);
                }
            } catch (Client.NoAnswerException _) {
                // Retry, perhaps with another node.
            }
        }
    }

    private void take(DescribeQuorumResponse.PartitionData found, long known) {
        if (found.errorCode() != 0 || found.leaderId() < 0) {
            return;
        }
        Integer other = leaders.putIfAbsent(found.leaderEpoch(), found.leaderId());
        if (other != null && other != found.leaderId()) {
            throw new Violation("the quorum is led by node %s and node %s in epoch %s"
                    .formatted(other, found.leaderId(), found.leaderEpoch()));
        }
        boolean isNewest = leaders.keySet().stream().allMatch(epoch -> epoch <= found.leaderEpoch());
        if (isNewest && found.highWatermark() > 0 && found.highWatermark() < known) {
            throw new Violation("metadata was committed up to %s and is up to %s now, in epoch %s"
                    .formatted(known, found.highWatermark(), found.leaderEpoch()));
        }
        committed = Math.max(committed, found.highWatermark());
    }
}
