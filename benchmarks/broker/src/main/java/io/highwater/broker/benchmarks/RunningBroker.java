package io.highwater.broker.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/// A running broker process.
final class RunningBroker implements AutoCloseable {
    /// Start timeout, long because Apache Kafka starts slowly on a busy machine.
    private static final int START_MS = 300_000;

    private final Process process;
    private final String bootstrapServers;
    private final double startSeconds;

    private RunningBroker(Process process, String bootstrapServers, double startSeconds) {
        this.process = process;
        this.bootstrapServers = bootstrapServers;
        this.startSeconds = startSeconds;
    }

    /// Starts the broker and waits until it has acknowledged a record.
    static RunningBroker start(Contestant contestant, Path directory, int port)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        contestant.prepare(directory, port);
        String bootstrapServers = "127.0.0.1:" + port;
        long begin = System.nanoTime();
        Process process = contestant
                .command(directory, port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("broker.out").toFile())
                .start();
        acknowledgeOne(bootstrapServers);
        return new RunningBroker(process, bootstrapServers, (System.nanoTime() - begin) / 1e9);
    }

    String bootstrapServers() {
        return bootstrapServers;
    }

    long pid() {
        return process.pid();
    }

    double startSeconds() {
        return startSeconds;
    }

    ProcessUsage usage() throws IOException {
        return ProcessUsage.of(process.pid());
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }

    /// Kills the process without a clean shutdown. Unlike in a power failure, the page cache survives.
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    private static void acknowledgeOne(String bootstrapServers) throws InterruptedException {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG, START_MS,
                        ProducerConfig.RECONNECT_BACKOFF_MS_CONFIG, 5,
                        ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 5,
                        ProducerConfig.RETRY_BACKOFF_MS_CONFIG, 5,
                        ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 5),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("first", "record")).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the broker did not acknowledge its first record", e.getCause());
        }
    }
}
