package io.highwater.broker.simulation;

import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.SimulatedCrash;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.record.RecordIterator;
import io.highwater.broker.server.BrokerNode;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.simulation.History.Value;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Inspects the nodes for invariants that clients cannot observe: one leader per partition and epoch, identical
/// committed records on all replicas, and no decrease of epochs or high watermarks within a process.
final class Inspector {
    private static final int CHUNK_BYTES = 100_000;

    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final String topic;
    private final RandomGenerator random;
    private final Map<Led, Integer> leaders = new HashMap<>();
    /// The last observed state per [Partition] instance, which lasts from opening to closing in one process.
    private final IdentityHashMap<Partition, Seen> seen = new IdentityHashMap<>();

    /// A partition and epoch, which must have only one leader.
    private record Led(TopicPartition partition, int epoch) {}

    /// The observed state of a replica.
    private record Seen(int epoch, long highWatermark) {}

    Inspector(Simulation simulation, List<SimulatedNode> nodes, String topic, RandomGenerator random) {
        this.simulation = simulation;
        this.nodes = nodes;
        this.topic = topic;
        this.random = random;
    }

    /// Inspects all nodes at random intervals, on a fiber.
    void run() {
        while (true) {
            simulation.fibers().sleepMs(random.nextInt(10, 250));
            nodes.forEach(this::inspect);
        }
    }

    private void inspect(SimulatedNode node) {
        BrokerNode process = node.broker();
        if (process != null) {
            process.parts().partitions().askAll(process.parts().shards().first(), partition -> {
                if (partition.id().topic().equals(topic) && !partition.isOffline()) {
                    try {
                        inspect(node, partition);
                    } catch (SimulatedCrash | DirectoryFaultException _) {
                        // An injected disk fault hit the inspection.
                    } catch (RuntimeException e) {
                        // Fail explicitly, because nothing awaits this query's result.
                        simulation.fail("an inspection failed", e);
                    }
                }
                return true;
            });
        }
    }

    private void inspect(SimulatedNode node, Partition partition) {
        TopicPartition id = partition.id();
        if (partition.isLeader()) {
            Integer other = leaders.putIfAbsent(new Led(id, partition.leaderEpoch()), node.id());
            if (other != null && other != node.id()) {
                throw new Violation("%s is led by node %s and node %s in epoch %s"
                        .formatted(id, other, node.id(), partition.leaderEpoch()));
            }
        }
        var now = new Seen(partition.leaderEpoch(), partition.highWatermark());
        Seen before = seen.put(partition, now);
        if (before != null && (now.epoch() < before.epoch() || now.highWatermark() < before.highWatermark())) {
            throw new Violation("%s on %s went back from %s to %s".formatted(id, node.host(), before, now));
        }
        if (partition.highWatermark() > partition.nextOffset()) {
            throw new Violation("%s on %s ends at %s, before its high watermark %s"
                    .formatted(id, node.host(), partition.nextOffset(), partition.highWatermark()));
        }
        compare(node, partition, before == null ? 0 : before.highWatermark());
    }

    /// Checks the new records below the high watermark: they are committed, so all readers must find the same ones.
    private void compare(SimulatedNode node, Partition partition, long from) {
        long offset = Math.max(from, partition.log().localStartOffset());
        while (offset < partition.highWatermark()) {
            Optional<FileRecords> chunk = partition.reader().readLocal(offset, CHUNK_BYTES);
            if (chunk.isEmpty()) {
                return;
            }
            ByteBuf bytes = Unpooled.buffer(chunk.get().sizeInBytes());
            chunk.get().readInto(bytes);
            chunk.get().release();
            long next = offset;
            for (var batch : RecordBatches.of(bytes)) {
                var records = RecordIterator.of(batch);
                while (records.hasNext()) {
                    var record = records.next();
                    ByteBuf value = record.value();
                    if (value != null && record.offset() >= from && record.offset() < partition.highWatermark()) {
                        simulation
                                .history()
                                .isAt(partition.id(), record.offset(), Value.parse(Payloads.text(value)), node.host());
                    }
                }
                next = batch.nextOffset();
            }
            if (next == offset) {
                return;
            }
            offset = next;
        }
    }
}
