package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Measures a cluster with many partitions and connections: a producer that writes to all partitions, then tail reads,
/// alone and while another consumer reads old records from disk. Each measurement starts and warms up a new cluster,
/// because even an idle cluster of this size would disturb the other one.
///
/// Usage: `Large ROUNDS PARTITIONS CONNECTIONS MEGABYTES`
public final class Large {
    private static final int PARTITIONS_PER_TOPIC = 1_000;
    private static final int STEADY_SECONDS = 4;

    /// A size-prefixed ApiVersions request of version 0.
    private static final byte[] HELLO = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

    private final List<String> topics;
    private final int connections;
    private final int megabytes;

    private Large(int[] arguments) {
        this.topics = IntStream.range(0, Math.ceilDiv(arguments[1], PARTITIONS_PER_TOPIC))
                .mapToObj(number -> "large-" + number)
                .toList();
        this.connections = arguments[2];
        this.megabytes = arguments[3];
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Turns.take(
                Integer.parseInt(arguments[0]),
                new Large(Arrays.stream(arguments).mapToInt(Integer::parseInt).toArray())::measure);
    }

    private void measure(Turn turn) throws IOException, InterruptedException, ExecutionException {
        createTopics(turn);
        var sockets = new ArrayList<Socket>();
        try {
            String[] addresses = turn.cluster().bootstrapServers().split(",", -1);
            while (sockets.size() < connections) {
                sockets.add(connect(addresses[sockets.size() % addresses.length]));
            }
            Flood.measure(turn.inRound(0), "", topics, megabytes);
            round(turn);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private void createTopics(Turn turn) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            for (String topic : topics) {
                ReplicatedTopic.create(
                        admin, topic, PARTITIONS_PER_TOPIC, turn.cluster().nodes());
            }
        }
    }

    private static Socket connect(String address) throws IOException {
        var socket = new Socket(
                InetAddress.getLoopbackAddress(), Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        socket.getOutputStream().write(HELLO);
        var answer = new DataInputStream(socket.getInputStream());
        answer.skipNBytes(answer.readInt());
        return socket;
    }

    private void round(Turn turn) throws IOException, InterruptedException, ExecutionException {
        Flood.measure(turn, "", topics, megabytes);
        PageCache.evictLogsOf(turn.cluster());
        SteadyRate.measure(turn, "", topics.getFirst(), STEADY_SECONDS);
        try (var consumer = atTheBeginning(turn)) {
            var behind = CompletableFuture.supplyAsync(
                    () -> read(consumer, 2L * megabytes * 1_000_000),
                    task -> Thread.ofPlatform().daemon().start(task));
            SteadyRate.measure(turn, "catch-up: ", topics.getFirst(), STEADY_SECONDS);
            turn.add("catch-up MB/s", behind.get());
        }
        turn.add("memory MiB, all nodes", turn.residentMebibytes());
    }

    private KafkaConsumer<byte[], byte[]> atTheBeginning(Turn turn) {
        Map<String, Object> client = turn.client();
        // Use few large polls: the client's overhead per poll grows with the number of partitions.
        client.put("max.poll.records", 100_000);
        var consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(topics.stream()
                .flatMap(topic ->
                        IntStream.range(0, PARTITIONS_PER_TOPIC).mapToObj(number -> new TopicPartition(topic, number)))
                .toList());
        consumer.beginningOffsets(consumer.assignment()).forEach(consumer::seek);
        return consumer;
    }

    /// Reads `wantedBytes` and returns the throughput in MB/s.
    private static double read(KafkaConsumer<?, ?> consumer, long wantedBytes) {
        long bytes = 0;
        long beginNs = System.nanoTime();
        while (bytes < wantedBytes) {
            bytes += (long) consumer.poll(Duration.ofMillis(100)).count() * FullSpeed.RECORD_BYTES;
        }
        return bytes * 1e3 / (System.nanoTime() - beginNs);
    }
}
