package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import io.highwater.broker.benchmarks.failover.Cluster;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.requests.FetchRequest;

/// Measures how a misbehaving follower affects the producers and consumers of its partition. A plain socket replaces
/// the third node and repeatedly fetches from the beginning of the log.
///
/// Usage: `BadFollowers ROUNDS MEGABYTES`
public final class BadFollowers {
    private static final TopicPartition PARTITION = new TopicPartition("followed", 0);
    private static final short FETCH_VERSION = 17;
    private static final int STEADY_SECONDS = 2;
    private static final int MEBIBYTE = 1 << 20;

    private enum Habit {
        NONE,
        /// Pauses for 10 ms after each mebibyte.
        SLOW,
        /// Sends requests but never reads a response.
        DEAF,
        /// Fetches with a limit of one byte, as often as possible.
        ONE_BYTE
    }

    private final int megabytes;

    private BadFollowers(int megabytes) {
        this.megabytes = megabytes;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var benchmark = new BadFollowers(Integer.parseInt(arguments[1]));
        Turns.takeWarm(Integer.parseInt(arguments[0]), benchmark::prepare, benchmark::measure);
    }

    private void prepare(Turn turn) throws IOException, InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            var topic = ReplicatedTopic.createLedBy(1, admin, PARTITION.topic(), 1);
            turn.cluster().kill(Cluster.NODES);
            topic.await(partition -> partition.isr().size() < Cluster.NODES);
        }
        Flood.measure(turn, "", List.of(PARTITION.topic()), megabytes);
        measure(turn);
    }

    private void measure(Turn turn) throws IOException, InterruptedException, ExecutionException {
        try (var admin = Admin.create(turn.client())) {
            TopicDescription topic = admin.describeTopics(List.of(PARTITION.topic()))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next();
            int leaderEpoch = admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                    .partitionResult(PARTITION)
                    .get()
                    .leaderEpoch()
                    .orElseThrow();
            for (Habit habit : Habit.values()) {
                byte[] request = request(topic, leaderEpoch, habit == Habit.ONE_BYTE ? 1 : MEBIBYTE);
                measure(turn, habit, topic.partitions().getFirst().leader(), request);
            }
        }
    }

    private void measure(Turn turn, Habit habit, Node leader, byte[] request)
            throws IOException, InterruptedException, ExecutionException {
        String label = habit.name().toLowerCase(Locale.ROOT) + ": ";
        var failure = new CompletableFuture<Void>();
        try (var socket = new Socket(leader.host(), leader.port())) {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    follow(habit, socket, request);
                } catch (IOException | InterruptedException e) {
                    failure.completeExceptionally(e);
                }
            });
            SteadyRate.measure(turn, label, PARTITION.topic(), STEADY_SECONDS);
            Flood.measure(turn, label, List.of(PARTITION.topic()), megabytes);
            if (failure.isDone()) {
                failure.get();
            }
        }
    }

    /// Repeats the fetch request until the socket is closed.
    private static void follow(Habit habit, Socket socket, byte[] request) throws IOException, InterruptedException {
        var answers = new DataInputStream(socket.getInputStream());
        var requests = socket.getOutputStream();
        var answer = new byte[2 * MEBIBYTE];
        while (habit != Habit.NONE) {
            requests.write(request);
            if (habit != Habit.DEAF) {
                int bytes = answers.readInt();
                answers.readFully(answer, 0, bytes);
                if (bytes < FullSpeed.RECORD_BYTES) {
                    throw new IOException("the leader sends no records");
                }
            }
            if (habit == Habit.SLOW) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
        }
    }

    /// Returns a size-prefixed follower fetch request.
    private static byte[] request(TopicDescription topic, int leaderEpoch, int maxBytes) {
        var data = new FetchRequestData()
                .setReplicaState(new FetchRequestData.ReplicaState()
                        .setReplicaId(Cluster.NODES)
                        .setReplicaEpoch(Integer.MAX_VALUE))
                .setSessionEpoch(0)
                .setMaxWaitMs(500)
                .setMinBytes(1)
                .setMaxBytes(maxBytes)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopicId(topic.topicId())
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                .setCurrentLeaderEpoch(leaderEpoch)
                                .setPartitionMaxBytes(maxBytes)))));
        return RawClient.frame(new FetchRequest(data, FETCH_VERSION));
    }
}
