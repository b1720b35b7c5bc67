package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures the downtime of a node with many partitions, after a clean stop and after `kill -9`. Every partition holds
/// records that an idempotent producer has just written.
///
/// A start is complete when every partition has acknowledged one more record.
///
/// Usage: `Restarts ROUNDS PARTITIONS`
public final class Restarts {
    private static final String TOPIC = "many";
    private static final int RECORDS = 20;
    private static final int PORT = Integer.getInteger("port", 29_490);

    private final int partitions;
    private final Contestant contestant;
    private final Path directory;

    private Restarts(Contestant contestant, Path directory, int partitions) {
        this.contestant = contestant;
        this.directory = directory;
        this.partitions = partitions;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path jar = Path.of(System.getProperty("broker.jar")).toRealPath();
        var restarts = new Restarts(
                new Highwater(jar, System.getProperty("flush.mode", "group-commit")),
                ScratchFolder.create("restarts"),
                Integer.parseInt(arguments[1]));
        restarts.run(Integer.parseInt(arguments[0]));
    }

    private void run(int rounds) throws IOException, InterruptedException, ExecutionException {
        RunningBroker broker = RunningBroker.start(contestant, directory, PORT);
        try (var producer = producer(broker.bootstrapServers())) {
            long begin = System.nanoTime();
            createTopic(broker.bootstrapServers());
            print("creation of %s partitions".formatted(partitions), begin);
            for (int round = 0; round < rounds; round++) {
                write(producer, RECORDS);
                begin = System.nanoTime();
                broker.close();
                print("clean stop", begin);
                broker = startAgain("start after a clean stop", producer);
                write(producer, RECORDS);
                broker.kill();
                broker = startAgain("start after kill -9", producer);
            }
        } finally {
            broker.kill();
        }
    }

    private RunningBroker startAgain(String what, KafkaProducer<byte[], byte[]> producer)
            throws IOException, InterruptedException, ExecutionException {
        long begin = System.nanoTime();
        RunningBroker broker = RunningBroker.start(contestant, directory, PORT);
        print(what + ": first acknowledgement", begin, broker);
        write(producer, 1);
        print(what + ": all partitions serve", begin, broker);
        return broker;
    }

    /// Prints the elapsed time and the CPU time, which is more reliable on a busy machine.
    private static void print(String what, long begin, RunningBroker broker) throws IOException {
        double seconds = (System.nanoTime() - begin) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "%-50s %8.3f s, %5.2f CPU s%n",
                what,
                seconds,
                broker.usage().cpuSeconds());
    }

    private static void print(String what, long begin) {
        System.out.printf(Locale.ROOT, "%-50s %8.3f s%n", what, (System.nanoTime() - begin) / 1e9);
    }

    private void createTopic(String bootstrapServers) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 1)))
                    .all()
                    .get();
        }
    }

    /// Creates a producer that reconnects quickly, for use across broker restarts.
    private static KafkaProducer<byte[], byte[]> producer(String bootstrapServers) {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers", bootstrapServers,
                        "reconnect.backoff.ms", 5,
                        "reconnect.backoff.max.ms", 5,
                        "retry.backoff.ms", 5,
                        "retry.backoff.max.ms", 5),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private void write(KafkaProducer<byte[], byte[]> producer, int records)
            throws InterruptedException, ExecutionException {
        var answers = new ArrayList<Future<?>>();
        for (int number = 0; number < records; number++) {
            for (int partition = 0; partition < partitions; partition++) {
                answers.add(producer.send(new ProducerRecord<>(TOPIC, partition, null, new byte[100])));
            }
        }
        for (Future<?> answer : answers) {
            answer.get();
        }
    }
}
