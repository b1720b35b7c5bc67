package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsRequest;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsResponse;
import io.highwater.broker.server.BrokerNode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Moves replicas, including those of coordinators, between their node's log directories, regardless of faults.
final class DirectoryMover {
    private static final long TIMEOUT_MS = 1_000;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final Client client;

    /// The log directory of each replica when its last move was requested.
    private final Map<Replica, Path> origins = new HashMap<>();

    private record Replica(int node, TopicPartition partition) {}

    DirectoryMover(Simulation simulation, RandomGenerator random) {
        this.simulation = simulation;
        this.random = random;
        this.client = new Client("operator", simulation);
    }

    /// Moves replicas between log directories until the simulation ends, on a fiber.
    void run() {
        while (!simulation.isEnding()) {
            int node = simulation.anyNode();
            BrokerNode broker = simulation.node(node).broker();
            if (broker != null) {
                moveAny(node, broker);
            }
            simulation.fibers().sleepMs(random.nextInt(20, 600));
        }
    }

    private void moveAny(int node, BrokerNode broker) {
        List<TopicPartition> here = broker.storage().partitions().stream()
                .sorted(Comparator.comparing(TopicPartition::toString))
                .toList();
        if (here.isEmpty()) {
            return;
        }
        TopicPartition partition = here.get(random.nextInt(here.size()));
        Path now = broker.storage().pathOf(partition).orElseThrow();
        Path before = origins.put(new Replica(node, partition), now);
        if (before != null && !before.equals(now)) {
            simulation.reached(Situation.REPLICA_CHANGED_DIRECTORY);
        }
        List<Path> directories = broker.storage().directories().dataPaths();
        move(node, partition, directories.get(random.nextInt(directories.size())));
    }

    private void move(int node, TopicPartition partition, Path target) {
        var topic = new AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic()
                .name(partition.topic())
                .partitions(List.of(partition.partition()));
        var directory = new AlterReplicaLogDirsRequest.AlterReplicaLogDir()
                .path(target.toString())
                .topics(List.of(topic));
        simulation.note("%s on node%s is to move to %s", partition, node, target);
        try {
            client.ask(
                    node,
                    ApiKey.ALTER_REPLICA_LOG_DIRS,
                    2,
                    new AlterReplicaLogDirsRequest().dirs(List.of(directory)),
                    AlterReplicaLogDirsResponse::read,
                    TIMEOUT_MS);
        } catch (Client.NoAnswerException _) {
            // The move may or may not happen; either is fine.
        }
    }
}
