package io.highwater.broker.server.rehearsal;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/// A training run of a few seconds: starts a node with empty and with existing data, and runs it alone and in a
/// cluster. The AOT cache that the JVM records (`-XX:AOTCacheOutput`) speeds up later starts and warm-ups.
public final class Rehearsal {
    private static final int LIVES = 3;
    private static final List<Integer> CLUSTER = List.of(1, 2);

    /// Enough rounds for C2 to compile the request path. With the recorded profile, a later JVM compiles it after a
    /// few hundred requests, without profiling it first.
    private static final int ROUNDS = 2_500;

    /// The time limit for the rounds, so a slow disk or machine runs fewer.
    private static final long TRAFFIC_NS = TimeUnit.SECONDS.toNanos(6);

    private Rehearsal() {}

    /// Runs the training in a temporary directory, and deletes it afterwards.
    public static void run() throws IOException {
        Path folder = Files.createTempDirectory("highwater-rehearsal");
        try {
            for (int life = 0; life < LIVES; life++) {
                try (var broker = start(folder.resolve("alone"), Map.of());
                        var client = new RehearsalClient(broker)) {
                    RehearsedStart.run(client);
                }
            }
            onTheDisk(folder);
            inCluster(folder);
        } finally {
            delete(folder);
        }
    }

    private static void onTheDisk(Path folder) {
        try (var broker = start(folder.resolve("durable"), Map.of());
                var client = new RehearsalClient(broker)) {
            var traffic = new RehearsedTraffic(client, List.of(1));
            var group = new RehearsedGroup(client, traffic.topic());
            repeat(round -> {
                traffic.play(round);
                group.play(round);
            });
        }
    }

    /// Runs a cluster of two nodes. One follower exercises the same code as two.
    private static void inCluster(Path folder) {
        try (var leader = start(folder.resolve("leader"), Map.of("node.id", "1", "flush.mode", "page-cache"));
                var _ = start(
                        folder.resolve("follower"),
                        Map.of(
                                "node.id",
                                "2",
                                "flush.mode",
                                "page-cache",
                                "process.roles",
                                "broker",
                                "controller.quorum.voters",
                                "1@" + leader.bootstrapServers()));
                var client = new RehearsalClient(leader)) {
            repeat(new RehearsedTraffic(client, CLUSTER)::play);
        }
    }

    private static void repeat(IntConsumer play) {
        long beginNs = System.nanoTime();
        for (int round = 0; round < ROUNDS && System.nanoTime() - beginNs < TRAFFIC_NS; round++) {
            play.accept(round);
        }
    }

    private static Broker start(Path folder, Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0");
        settings.put("highwater.http.port", "0");
        settings.put("log.dirs", folder.toString());
        return Broker.start(BrokerConfig.of(settings));
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
