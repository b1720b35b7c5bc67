package io.highwater.broker.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes go from an earlier release to this one, node by node, while producers and a group work. It needs the
/// old jar, so it runs only when it is named: `-Dit.test=RollingUpgrade -Dreleased.jar=…/broker-server.jar`.
class RollingUpgrade {
    private static final String TOPIC = "upgraded";

    @Test
    void nothingIsLostAndTheClusterTakesTransactionsAfterwards(@TempDir Path directory) throws Exception {
        Path jar =
                Files.createSymbolicLink(directory.resolve("broker.jar"), Path.of(System.getProperty("released.jar")));
        try (var cluster = HighwaterCluster.startDirect(
                        HighwaterCluster.shortLived(jar), Cluster.NODES, directory, List.of());
                var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            Round.create(cluster, TOPIC);
            Round.awaitWhole(cluster, TOPIC);
            var position = Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(7));
            admin.alterConsumerGroupOffsets("resting", position).all().get();
            Path current = Path.of(System.getProperty("broker.jar"));
            assertThat(Files.mismatch(jar, current)).as("the jars differ").isNotNegative();
            Files.delete(jar);
            Files.createSymbolicLink(jar, current);

            FailOverIT.restartOneByOneUnnoticed(cluster, TOPIC);

            assertThat(admin.listConsumerGroupOffsets("resting")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(position);
            assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
                    .containsKeys("transaction.version", "group.version");
            takesTransactions(cluster);
        }
    }

    private static void takesTransactions(Cluster cluster) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "transactional.id",
                "new",
                "isolation.level",
                "read_committed");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            long first = producer.send(new ProducerRecord<>(TOPIC, 0, "key", "aborted"))
                    .get()
                    .offset();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, 0, "key", "committed"));
            producer.flush();
            producer.commitTransaction();

            consumer.assign(List.of(new TopicPartition(TOPIC, 0)));
            consumer.seek(new TopicPartition(TOPIC, 0), first);
            var values = new ArrayList<String>();
            Round.await("the committed record", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return !values.isEmpty();
            });
            assertThat(values).containsExactly("committed");
        }
    }
}
