package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.failover.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures one producer that commits transactions in sequence, with 1 KiB records spread over three partitions. A
/// consumer then reads them with both isolation levels.
///
/// Usage: `Transacting ROUNDS SECONDS NODES`, with 1 or 3 nodes
public final class Transacting {
    private static final String TOPIC = "transacted";
    private static final int PARTITIONS = 3;
    private static final int READS = 5;
    private static final int FIRST_PORT = 29_492;
    private static final byte[] VALUE = new byte[FullSpeed.RECORD_BYTES];

    private final String servers;
    private final BiConsumer<String, Double> figures;

    private Transacting(String servers, BiConsumer<String, Double> figures) {
        this.servers = servers;
        this.figures = figures;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        int rounds = Integer.parseInt(arguments[0]);
        int seconds = Integer.parseInt(arguments[1]);
        if (Integer.parseInt(arguments[2]) != Cluster.NODES) {
            onOneNode(rounds, seconds);
            return;
        }
        Turns.take(rounds, turn -> {
            String servers = turn.cluster().bootstrapServers();
            try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                ReplicatedTopic.create(admin, TOPIC, PARTITIONS, Cluster.NODES);
            }
            new Transacting(servers, turn::add).measure(seconds);
        });
    }

    private static void onOneNode(int rounds, int seconds)
            throws IOException, InterruptedException, ExecutionException {
        Path jar = Path.of(System.getProperty("broker.jar")).toRealPath();
        var figures = new Figures();
        for (int round : IntStream.rangeClosed(1, rounds).toArray()) {
            for (Contestant each : List.of(
                    new Highwater(jar, "group-commit"),
                    new Highwater(jar, "page-cache"),
                    new ApacheKafkaContestant())) {
                try (var broker = RunningBroker.start(each, ScratchFolder.create("benchmark"), FIRST_PORT);
                        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                    admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                            .all()
                            .get();
                    new Transacting(
                                    broker.bootstrapServers(),
                                    (name, value) -> figures.add(round, each.name(), name, value))
                            .measure(seconds);
                }
            }
        }
        figures.printMedians();
    }

    private void measure(int seconds) {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "transactional.id", "benchmark");
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            var _ = transact(producer, 10, 2 * seconds);
            for (int records : List.of(1, 10, 100)) {
                double[] commitMs = transact(producer, records, seconds);
                figures.accept(records + " records: transactions/s", (double) commitMs.length / seconds);
                figures.accept(records + " records: commit p50 ms", commitMs[commitMs.length / 2]);
                figures.accept(records + " records: commit p99 ms", commitMs[commitMs.length * 99 / 100]);
            }
        }
        double[] ratios = IntStream.range(0, READS)
                .mapToDouble(_ -> readNs("read_committed") / readNs("read_uncommitted"))
                .sorted()
                .toArray();
        figures.accept("read time, committed/uncommitted", ratios[READS / 2]);
    }

    /// Returns the sorted commit durations in milliseconds, which include sending the records.
    private static double[] transact(KafkaProducer<byte[], byte[]> producer, int records, int seconds) {
        var commitMs = DoubleStream.builder();
        int sent = 0;
        for (long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds); System.nanoTime() < endNs; ) {
            producer.beginTransaction();
            for (int i = 0; i < records; i++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, sent++ % PARTITIONS, null, VALUE));
            }
            long beginNs = System.nanoTime();
            producer.flush();
            producer.commitTransaction();
            commitMs.add((System.nanoTime() - beginNs) / 1e6);
        }
        return commitMs.build().sorted().toArray();
    }

    private double readNs(String isolation) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", servers, "isolation.level", isolation, "fetch.max.wait.ms", 5);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(index -> new TopicPartition(TOPIC, index))
                    .toList());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            ends.keySet().forEach(partition -> consumer.seek(partition, 0));
            long beginNs = System.nanoTime();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(Duration.ofMillis(100));
            }
            return (double) (System.nanoTime() - beginNs);
        }
    }
}
