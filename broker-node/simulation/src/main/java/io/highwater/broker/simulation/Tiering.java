package io.highwater.broker.simulation;

import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.highwater.broker.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.highwater.broker.server.BrokerNode;
import io.highwater.broker.server.runtime.partition.Partition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/// Enables tiered storage for a run's topic, so that its readers and audits use the object store. A second topic has a
/// retention limit. In both, no replica may delete local data that the store does not have.
final class Tiering {
    static final String WRITER = "writer";

    private static final TopicPartition EXPIRING = new TopicPartition("short-lived", 0);
    private static final int RETENTION_BYTES = 1_500;

    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final SplittableRandom random;
    private final SimulatedStore store;

    Tiering(Simulation simulation, List<SimulatedNode> nodes, SplittableRandom random) {
        this.simulation = simulation;
        this.nodes = nodes;
        this.random = random;
        this.store = new SimulatedStore(simulation, random.split());
        connect(nodes, store, random);
    }

    static void connect(List<SimulatedNode> nodes, SimulatedStore store, SplittableRandom random) {
        var settings = Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.log.manager.task.interval.ms", "300",
                "highwater.remote.cache.bytes", random.nextBoolean() ? "20000" : "10000000");
        nodes.forEach(node -> node.use(store, settings));
    }

    /// @param retentionBytes -1 for no limit
    List<CreatableTopicConfig> topicSettings(int retentionBytes) {
        return topicSettings(retentionBytes, random);
    }

    static List<CreatableTopicConfig> topicSettings(int retentionBytes, SplittableRandom random) {
        return List.of(
                setting("remote.storage.enable", true),
                setting("segment.ms", random.nextInt(50, 1_000)),
                setting("retention.ms", -1),
                setting("retention.bytes", retentionBytes),
                setting("local.retention.bytes", random.nextBoolean() ? 1 : 1_000),
                setting("local.retention.ms", random.nextInt(200, 2_000)));
    }

    private static CreatableTopicConfig setting(String name, Object value) {
        return new CreatableTopicConfig().name(name).value(value.toString());
    }

    /// Creates the expiring topic, and starts its producer, the store faults and the checks; on a fiber.
    void begin() {
        simulation.createTopic(
                new CreatableTopic().name(EXPIRING.topic()).numPartitions(1).configs(topicSettings(RETENTION_BYTES)));
        simulation.begin(new Producer(WRITER, EXPIRING, simulation, random.split())::run);
        simulation.begin(store::misbehave);
        simulation.begin(() -> {
            while (true) {
                simulation.fibers().sleepMs(random.nextInt(10, 100));
                nodes.stream()
                        .map(SimulatedNode::broker)
                        .filter(Objects::nonNull)
                        .map(BrokerNode::parts)
                        .forEach(node -> node.partitions().askAll(node.shards().first(), this::inspect));
            }
        });
    }

    private boolean inspect(Partition partition) {
        if (!partition.isInUse() || !partition.tiering().isEnabled()) {
            return false;
        }
        long publishedEnd = store.watch().publishedEnd(partition);
        if (partition.log().localStartOffset() > publishedEnd) {
            simulation.fail(
                    "%s has dropped all before %s, but the store ends at %s"
                            .formatted(partition, partition.log().localStartOffset(), publishedEnd),
                    null);
        }
        if (partition.logStartOffset() > 0) {
            simulation.reached(Situation.HISTORY_EXPIRED);
            if (!partition.id().equals(EXPIRING)) {
                simulation.fail(
                        "%s is kept for ever, but starts at %s".formatted(partition, partition.logStartOffset()), null);
            }
        }
        return true;
    }
}
