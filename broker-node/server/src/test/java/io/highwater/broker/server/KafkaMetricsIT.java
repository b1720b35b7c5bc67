package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Dashboards for Apache Kafka find their metrics.
@Tag("full")
class KafkaMetricsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void trafficIsOnThePageAndInJmx() throws Exception {
        var jmx = ManagementFactory.getPlatformMBeanServer();
        var records = new ObjectName("kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=a.b");
        try (var running = new RunningBroker(directory);
                var producer = running.producer(Map.of())) {
            producer.send(new ProducerRecord<>("a.b", "one"));
            producer.send(new ProducerRecord<>("a.b", "two")).get();
            running.read(new TopicPartition("a.b", 0), 2);
            running.broker().showMBeans();

            await().atMost(PATIENCE).until(() -> jmx.isRegistered(records));
            assertThat(jmx.getAttribute(records, "Count")).isEqualTo(2L);
            assertThat((double) jmx.getAttribute(records, "OneMinuteRate")).isPositive();
            assertThat(page(running.broker()))
                    .contains(
                            "kafka_server_brokertopicmetrics_messagesin_total{topic=\"a.b\"} 2\n",
                            "kafka_server_replicamanager_underreplicatedpartitions 0\n",
                            "kafka_controller_kafkacontroller_activecontrollercount 1\n",
                            "kafka_log_log_logendoffset{topic=\"a.b\",partition=\"0\"} 2\n",
                            "kafka_network_requestmetrics_totaltimems{request=\"Produce\",quantile=\"0.99\"}",
                            "jvm_memory_used_bytes{area=\"heap\"}")
                    .containsPattern("kafka_server_brokertopicmetrics_bytesout_total [1-9]")
                    .containsPattern("kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent [01]");
        }
        assertThat(jmx.isRegistered(records)).isFalse();
    }

    @Test
    void lagIncludesPartitionsWithoutAReplicaOnTheCoordinator() throws Exception {
        try (var cluster = new RunningCluster(directory, 3, Map.of("highwater.http.port", "0"))) {
            try (var admin = cluster.admin(1);
                    var producer = new KafkaProducer<>(
                            Map.of("bootstrap.servers", cluster.bootstrapServers()),
                            new StringSerializer(),
                            new StringSerializer())) {
                admin.createTopics(List.of(new NewTopic("spread", Map.of(0, List.of(1), 1, List.of(2)))))
                        .all()
                        .get();
                for (int partition = 0; partition < 2; partition++) {
                    producer.send(new ProducerRecord<>("spread", partition, "key", "value"))
                            .get();
                    var offsets = Map.of(new TopicPartition("spread", partition), new OffsetAndMetadata(0));
                    await().atMost(PATIENCE)
                            .ignoreExceptions()
                            .untilAsserted(() -> admin.alterConsumerGroupOffsets("slow", offsets)
                                    .all()
                                    .get());
                }
            }

            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(page(cluster.node(1)) + page(cluster.node(2)) + page(cluster.node(3)))
                                    .containsOnlyOnce(
                                            "kafka_consumergroup_lag{consumergroup=\"slow\",topic=\"spread\",partition=\"0\"}"
                                                    + " 1\n")
                                    .containsOnlyOnce(
                                            "kafka_consumergroup_lag{consumergroup=\"slow\",topic=\"spread\",partition=\"1\"}"
                                                    + " 1\n"));
        }
    }

    private static String page(Broker node) throws IOException {
        try (var in = URI.create(
                        "http://127.0.0.1:%s/metrics".formatted(node.httpPort().orElseThrow()))
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
