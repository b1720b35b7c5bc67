package io.highwater.broker.benchmarks;

import io.highwater.broker.benchmarks.Turns.Turn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Measures how long many partitions have no leader after `kill -9` of the node that leads them all. That node is also
/// the active controller, so the other nodes must first elect a new one.
///
/// Usage: `Elections ROUNDS PARTITIONS`
public final class Elections {
    private static final String TOPIC = "led";

    private final int partitions;

    private Elections(int partitions) {
        this.partitions = partitions;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        var elections = new Elections(Integer.parseInt(arguments[1]));
        Turns.take(Integer.parseInt(arguments[0]), turn -> elections.measure(turn));
    }

    private void measure(Turn turn) throws InterruptedException, ExecutionException {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", turn.cluster().bootstrapServers(), "acks", "all");
        try (var admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            int victim = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
            var topic = ReplicatedTopic.createLedBy(victim, admin, TOPIC, partitions);
            awaitAll(writeToEach(producer));

            long begin = System.nanoTime();
            turn.cluster().kill(victim);
            List<Future<?>> answers = writeToEach(producer);
            topic.await(partition -> partition.leader() != null
                    && !partition.leader().isEmpty()
                    && partition.leader().id() != victim);
            turn.add("all have a leader after s", secondsSince(begin));
            awaitAll(answers);
            turn.add("all have acknowledged after s", secondsSince(begin));
        }
    }

    private List<Future<?>> writeToEach(KafkaProducer<byte[], byte[]> producer) {
        var answers = new ArrayList<Future<?>>();
        IntStream.range(0, partitions)
                .forEach(partition ->
                        answers.add(producer.send(new ProducerRecord<>(TOPIC, partition, null, new byte[100]))));
        return answers;
    }

    private static void awaitAll(List<Future<?>> answers) throws InterruptedException, ExecutionException {
        for (Future<?> answer : answers) {
            answer.get();
        }
    }

    private static double secondsSince(long begin) {
        return (System.nanoTime() - begin) / 1e9;
    }
}
