package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.failover.HighwaterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures tiered storage on four nodes: how long it takes to move replicas to the fourth, and how reading old records
/// affects the latency at the log end. Each round measures a topic without tiering, then one with it.
///
/// Arguments: rounds, megabytes in the topic, then the remote store's settings as `key=value`. The default store is a
/// directory.
public final class Tiers {
    private static final int PARTITIONS = 4;
    private static final int RECORD_BYTES = 10_000;
    private static final int PROBES = 4_000;
    private static final long PROBE_PAUSE_NS = 2_000_000;
    private static final long PACED_BYTES_PER_SECOND = 20_000_000;
    private static final String TAIL = "tail";

    private final String servers;
    private final Admin admin;

    private Tiers(String servers, Admin admin) {
        this.servers = servers;
        this.admin = admin;
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = ScratchFolder.create("tiers");
        var broker = new Highwater(Path.of(System.getProperty("broker.jar")).toRealPath(), "page-cache");
        broker.prepare(directory, 0);
        var settings = new ArrayList<>(List.of(
                "remote.log.storage.system.enable=true", "min.insync.replicas=2", "log.segment.delete.delay.ms=0"));
        settings.addAll(
                arguments.length > 2
                        ? List.of(arguments).subList(2, arguments.length)
                        : List.of("highwater.remote.directory=" + directory.resolve("store")));
        try (var cluster = HighwaterCluster.startDirect(broker.java(), 4, directory, settings);
                var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            await(() -> admin.describeCluster().nodes().get().size() == cluster.nodes());
            admin.createTopics(List.of(new NewTopic(TAIL, Map.of(0, replicas(0)))))
                    .all()
                    .get();
            var tiers = new Tiers(cluster.bootstrapServers(), admin);
            for (int round = 1; round <= Integer.parseInt(arguments[0]); round++) {
                tiers.measure("local-" + round, false, Integer.parseInt(arguments[1]));
                tiers.measure("tiered-" + round, true, Integer.parseInt(arguments[1]));
            }
        }
    }

    private void measure(String topic, boolean isTiered, int megabytes) throws Exception {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        var settings = Map.of(
                "remote.storage.enable",
                Boolean.toString(isTiered),
                "segment.bytes",
                "16777216",
                "local.retention.bytes",
                "25000000");
        admin.createTopics(List.of(new NewTopic(
                                topic,
                                partitions.stream()
                                        .map(TopicPartition::partition)
                                        .collect(Collectors.toMap(number -> number, Tiers::replicas)))
                        .configs(settings)))
                .all()
                .get();
        fill(topic, megabytes);
        for (TopicPartition partition : partitions) {
            await(() -> !isTiered
                    || offset(partition, OffsetSpec.latest()) - offset(partition, OffsetSpec.earliestLocal()) < 5_000);
        }
        // Warm up, and let pending disk writes finish.
        var _ = tailP99Ms();
        System.out.printf(
                Locale.ROOT,
                "%-9s p99 alone %.1f ms, %s, %s; fourth node %.2f s%n",
                topic,
                tailP99Ms(),
                beside(partitions, PACED_BYTES_PER_SECOND),
                beside(partitions, Long.MAX_VALUE),
                moveSeconds(partitions));
        admin.deleteTopics(List.of(topic)).all().get();
    }

    private static List<Integer> replicas(int partition) {
        return IntStream.range(0, 3)
                .mapToObj(place -> 1 + (partition + place) % 3)
                .toList();
    }

    private void fill(String topic, int megabytes) {
        var value = new byte[RECORD_BYTES];
        try (var producer = producer(500_000)) {
            for (int number = 0; number < megabytes * (1_000_000 / RECORD_BYTES); number++) {
                var _ = producer.send(new ProducerRecord<>(topic, number % PARTITIONS, null, value));
            }
        }
    }

    /// Moves one replica from each of the first three nodes to the fourth, and returns the duration.
    private double moveSeconds(List<TopicPartition> partitions) throws Exception {
        var moves = new HashMap<TopicPartition, Optional<NewPartitionReassignment>>();
        for (TopicPartition partition : partitions.subList(0, 3)) {
            var replicas = new ArrayList<>(replicas(partition.partition()));
            replicas.set(2, 4);
            moves.put(partition, Optional.of(new NewPartitionReassignment(replicas)));
        }
        long begin = System.nanoTime();
        admin.alterPartitionReassignments(moves).all().get();
        await(() -> admin.listPartitionReassignments().reassignments().get().isEmpty());
        return (System.nanoTime() - begin) / 1e9;
    }

    /// Returns the p99 latency from sending a record until a consumer receives it.
    private double tailP99Ms() {
        var tail = new TopicPartition(TAIL, 0);
        var times = new long[PROBES];
        try (var producer = producer(1_000);
                var consumer = consumer(List.of(tail))) {
            consumer.position(tail);
            for (int probe = 0; probe < PROBES; probe++) {
                LockSupport.parkNanos(PROBE_PAUSE_NS);
                long begin = System.nanoTime();
                var _ = producer.send(new ProducerRecord<>(TAIL, new byte[100]));
                if (consumer.poll(Duration.ofMinutes(1)).isEmpty()) {
                    throw new IllegalStateException("a record did not arrive");
                }
                times[probe] = System.nanoTime() - begin;
            }
        }
        Arrays.sort(times);
        return times[PROBES * 99 / 100] / 1e6;
    }

    private String beside(List<TopicPartition> partitions, long bytesPerSecond) {
        var isOver = new AtomicBoolean();
        var reader = CompletableFuture.supplyAsync(() -> readHistory(partitions, bytesPerSecond, isOver));
        double p99 = tailP99Ms();
        isOver.set(true);
        return String.format(Locale.ROOT, "%.1f ms beside %.0f MB/s", p99, reader.join() / 1e6);
    }

    /// Reads the partitions repeatedly until `isOver`, and returns the bytes per second.
    private double readHistory(List<TopicPartition> partitions, long bytesPerSecond, AtomicBoolean isOver) {
        long begin = System.nanoTime();
        double bytes = 0;
        try (var consumer = consumer(partitions)) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (!isOver.get()) {
                partitions.stream()
                        .filter(partition -> consumer.position(partition) >= ends.getOrDefault(partition, 0L))
                        .forEach(partition -> consumer.seek(partition, 0));
                bytes += (double) RECORD_BYTES
                        * consumer.poll(Duration.ofMillis(100)).count();
                LockSupport.parkNanos(begin + (long) (bytes * 1e9 / (double) bytesPerSecond) - System.nanoTime());
            }
            return bytes * 1e9 / (double) (System.nanoTime() - begin);
        }
    }

    private KafkaProducer<byte[], byte[]> producer(int batchBytes) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "linger.ms", 0, "batch.size", batchBytes),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private KafkaConsumer<byte[], byte[]> consumer(List<TopicPartition> partitions) {
        var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", servers),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(partitions);
        return consumer;
    }

    private long offset(TopicPartition partition, OffsetSpec which) throws Exception {
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(20);
        }
    }
}
