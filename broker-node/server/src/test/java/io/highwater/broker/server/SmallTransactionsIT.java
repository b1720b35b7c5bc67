package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counts the requests that a single-record transaction needs on three nodes.
@Tag("full")
class SmallTransactionsIT {
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final Pattern REQUESTS = Pattern.compile("highwater_requests_total\\{api=\"(\\w+)\"} (\\S+)");
    private static final int TRANSACTIONS = 100;
    /// Fetches per transaction: two followers for each of four appends (added partition, record, decision, marker).
    private static final int FETCHES = 8;
    /// When idle, four partition followers and two metadata followers each fetch at most four times a second.
    private static final int IDLE_FETCHES_A_SECOND = 24;

    @Test
    void aTransactionTakesFourTripsToEachFollower(@TempDir Path directory) throws Exception {
        var settings = Map.of(
                "highwater.http.port", "0", "highwater.shards", "1", "transaction.state.log.num.partitions", "1");
        try (var cluster = new RunningCluster(directory, 3, settings);
                var admin = cluster.admin(1);
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "id"),
                        new StringSerializer(),
                        new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(EVENTS.topic(), 1, (short) 3)))
                    .all()
                    .get();
            producer.initTransactions();
            transact(producer, admin);
            long beganNs = System.nanoTime();
            Map<String, Long> before = requests(cluster);

            for (int count = 0; count < TRANSACTIONS; count++) {
                transact(producer, admin);
            }

            Map<String, Long> made = requests(cluster);
            before.forEach((api, count) -> made.merge(api, -count, Long::sum));
            long idle = IDLE_FETCHES_A_SECOND * (System.nanoTime() - beganNs) / 1_000_000_000;
            assertThat(made.get("Fetch")).isPositive().isLessThanOrEqualTo(FETCHES * TRANSACTIONS + idle + 10);
            // The margin allows for client retries after the machine stalls.
            assertThat(List.of("Produce", "AddPartitionsToTxn", "EndTxn", "WriteTxnMarkers"))
                    .allSatisfy(api ->
                            assertThat(made.getOrDefault(api, 0L)).as(api).isLessThan(TRANSACTIONS + 10));
        }
    }

    /// Commits one record and waits until it is readable, so that no two transactions share a round trip.
    private static void transact(KafkaProducer<String, String> producer, Admin admin) throws Exception {
        producer.beginTransaction();
        var sent = producer.send(new ProducerRecord<>(EVENTS.topic(), "event"));
        producer.flush();
        producer.commitTransaction();
        long offset = sent.get().offset();
        var committed = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        await().atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> admin.listOffsets(Map.of(EVENTS, OffsetSpec.latest()), committed)
                                .partitionResult(EVENTS)
                                .get()
                                .offset()
                        > offset);
    }

    private static Map<String, Long> requests(RunningCluster cluster) throws IOException {
        var byApi = new HashMap<String, Long>();
        for (int node = 1; node <= 3; node++) {
            var page = URI.create("http://127.0.0.1:%s/metrics"
                    .formatted(cluster.node(node).httpPort().orElseThrow()));
            try (var body = page.toURL().openStream()) {
                REQUESTS.matcher(new String(body.readAllBytes(), UTF_8))
                        .results()
                        .forEach(line ->
                                byApi.merge(line.group(1), (long) Double.parseDouble(line.group(2)), Long::sum));
            }
        }
        return byApi;
    }
}
