package io.highwater.broker.simulation;

import io.highwater.broker.simulation.Simulation.Danger;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The parameters of a run.
///
/// @param directories the number of log directories per node
/// @param hasLargeRecords whether there are bursts of full batches, and records of up to 300 KiB
/// @param hasUnreliableReads whether reads occasionally fail while coordinators load
/// @param hasUpkeep whether the run includes [Upkeep]
/// @param hasRestores whether the workload is the [RestoreWorkload]
/// @param hasBlackouts whether all nodes lose power at once, with the default settings for durability
record Settings(
        int nodes,
        Danger danger,
        int partitions,
        long workMs,
        long deliveryTimeoutMs,
        int directories,
        boolean hasLargeRecords,
        boolean hasUnreliableReads,
        boolean hasUpkeep,
        boolean hasRestores,
        boolean hasBlackouts,
        Access access,
        Map<String, String> properties) {
    static final int VOTERS = 3;
    /// The factor that lengthens upkeep and restore runs, which wait for the cluster. It adds no faults.
    private static final int STRETCH = 3;

    private static final int REPLICAS = 3;

    static Settings draw(SplittableRandom random, boolean hasUpkeep, boolean hasRestores, boolean hasBlackouts) {
        var properties = new HashMap<String, String>();
        properties.put("offsets.topic.num.partitions", "2");
        properties.put("transaction.state.log.num.partitions", "2");
        properties.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "200");
        int nodes = switch (random.nextInt(8)) {
            case 0, 1 -> 1;
            case 2, 3 -> VOTERS + 1;
            default -> VOTERS;
        };
        Danger danger = switch (random.nextInt(4)) {
            case 0 -> Danger.PROCESSES;
            case 1 -> nodes == 1 ? Danger.MACHINES : Danger.ONE_MACHINE;
            default -> Danger.MACHINES;
        };
        if (hasBlackouts) {
            nodes = VOTERS;
            danger = Danger.MACHINES;
        } else if (nodes > 1) {
            properties.put("min.insync.replicas", "2");
        }
        if (danger != Danger.MACHINES) {
            properties.put("flush.mode", "page-cache");
        }
        // A small journal makes checkpoints frequent, and lets some flushes find it full.
        properties.put("highwater.journal.bytes", "32768");
        if (nodes > 1) {
            properties.put("highwater.cluster.id", "AAAAAAAAQACAAAAAAAAAAA");

            properties.put(
                    "metadata.log.max.record.bytes.between.snapshots", Integer.toString(random.nextInt(1_000, 40_000)));
        }
        properties.put("offsets.topic.replication.factor", Integer.toString(Math.min(REPLICAS, nodes)));
        properties.put("log.roll.ms", Integer.toString(random.nextInt(50, 5_000)));
        properties.put("log.index.interval.bytes", Integer.toString(random.nextInt(1, 2_000)));
        properties.put("log.cleaner.threads", "0");
        properties.put("group.min.session.timeout.ms", "100");
        properties.put("group.consumer.session.timeout.ms", "1500");
        properties.put("group.consumer.heartbeat.interval.ms", "300");
        properties.put("group.consumer.assignment.interval.ms", "100");
        properties.put("share.coordinator.state.topic.num.partitions", "2");
        properties.put("group.share.session.timeout.ms", "3000");
        properties.put("group.share.heartbeat.interval.ms", "300");
        properties.put("group.share.assignment.interval.ms", "100");
        properties.put("group.share.record.lock.duration.ms", "1000");
        properties.put("group.share.delivery.count.limit", "3");
        properties.put("group.share.partition.max.record.locks", "100");
        properties.put("highwater.http.port", "-1");
        properties.put("auto.create.topics.enable", "false");
        int partitions = random.nextInt(1, 4);
        long workMs = random.nextLong(1_500, 6_000) * (hasUpkeep || hasRestores ? STRETCH : 1);
        long deliveryTimeoutMs = random.nextLong(1_500, 20_000);
        int directories = random.nextInt(3) == 0 ? random.nextInt(2, 4) : 1;
        properties.put(
                "log.dirs",
                IntStream.rangeClosed(1, directories)
                        .mapToObj(number -> "/data" + number)
                        .collect(Collectors.joining(",")));
        if (hasRestores || (directories > 1 && random.nextBoolean())) {
            properties.put("metadata.log.dir", "/metadata");
        }
        boolean hasLargeRecords = random.nextInt(4) == 0;
        if (hasLargeRecords) {
            properties.put("log.segment.bytes", "1048576");
        }
        if (random.nextBoolean()) {
            properties.put("leader.imbalance.check.interval.seconds", "2");
        }
        Access access = switch (random.nextInt(6)) {
            case 0 -> Access.BY_NAME;
            case 1 -> Access.ALL_BUT_ONE;
            default -> Access.OPEN;
        };
        properties.putAll(access.properties());
        if (hasUpkeep) {
            properties.put("offsets.retention.check.interval.ms", "1000");
            properties.put("transaction.remove.expired.transaction.cleanup.interval.ms", "1000");
        }
        return new Settings(
                nodes,
                danger,
                partitions,
                workMs,
                deliveryTimeoutMs,
                directories,
                hasLargeRecords,
                random.nextInt(4) == 0,
                hasUpkeep,
                hasRestores,
                hasBlackouts,
                access,
                properties);
    }

    long stretch() {
        return hasUpkeep || hasRestores ? STRETCH : 1;
    }

    int replicas() {
        return Math.min(REPLICAS, nodes);
    }

    /// Returns a node's settings. The first three nodes are the initial voters; later ones bootstrap from them.
    Map<String, String> propertiesOf(int id) {
        var all = new HashMap<>(properties);
        if (nodes > 1 && id <= VOTERS) {
            all.put("controller.quorum.voters", voters("%1$s@node%1$s:%2$s"));
        } else if (nodes > 1) {
            all.put("controller.quorum.bootstrap.servers", voters("node%1$s:%2$s"));
        }
        return all;
    }

    private static String voters(String format) {
        return IntStream.rangeClosed(1, VOTERS)
                .mapToObj(id -> format.formatted(id, SimulatedNode.PORT))
                .collect(Collectors.joining(","));
    }
}
