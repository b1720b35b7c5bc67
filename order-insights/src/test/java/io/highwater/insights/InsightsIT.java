package io.highwater.insights;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the life cycle of one service, in ordered steps that build on each other.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(180)
class InsightsIT {
    private static final String TOPIC = "orders_events";
    private static final String CUSTOMER = "auth0|a/b";
    private static final String OPEN_ORDERS = "/customers/auth0%7Ca%2Fb/open-orders";

    private final Instant minute = Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.MINUTES);
    private Path directory;
    private Broker broker;
    private Admin admin;
    private KafkaProducer<String, String> producer;
    private Instance instance;
    private boolean hasBegun;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        this.directory = directory;
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "log.dirs",
                directory.resolve("broker").toString(),
                "auto.create.topics.enable",
                "false",
                "highwater.http.port",
                "-1",
                "group.initial.rebalance.delay.ms",
                "0",
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1")));
        admin = Admin.create(client());
        admin.createTopics(List.of(new NewTopic(TOPIC, 2, (short) 1))).all().get();
        producer = new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer());
        instance = Instance.start(broker.bootstrapServers(), directory.resolve("first"));
    }

    @AfterAll
    void stop() {
        instance.close();
        producer.close();
        admin.close();
        broker.close();
    }

    @Test
    @Order(1)
    void eachEventCountsOnceInItsMinuteWhicheverHalfComesFirst() throws Exception {
        hasBegun = true;
        for (int repeat = 0; repeat < 2; repeat++) {
            send(placed(1, "alice", "book", 2, minute));
            send(new OrderConfirmed(id(1), "alice", 200, minute));
            send(new OrderShipped(id(1), "alice", "T1", minute.plusSeconds(61)));
            send(new OrderReturned(id(1), "alice", 200, minute.plusSeconds(62)));
            send(new OrderShipped(id(2), "bob", "T2", minute.plusSeconds(3)));
            send(placed(2, "bob", "lamp", 3, minute));
            send(placed(3, "carol", "unicorn", 9, minute));
            send(new OrderRejected(id(3), "carol", "OUT_OF_STOCK", "", minute.plusMillis(250)));
        }

        eventually(() -> {
            JsonNode all = instance.get("");
            assertThat(values(all.path("totals"))).isEqualTo("3 1400 2 500 1 1 200");
            assertThat(all.path("minutes"))
                    .map(InsightsIT::values)
                    .containsExactly(minute + " 3 1400 1 300 1 0 0", minute.plusSeconds(60) + " 0 0 1 200 0 1 200");
            assertThat(all.path("bestSellers")).map(InsightsIT::values).containsExactly("lamp 3", "book 2");
            assertThat(all.path("sagas"))
                    .map(InsightsIT::values)
                    .containsExactly("OUT_OF_STOCK 1 250 250 250 250", "SHIPPED 2 32000 3072 61000 61000");
            assertThat(all.path("warnings")).isEmpty();
        });
        assertThat(instance.get("/customers/alice/open-orders").get("items")).isEmpty();
    }

    @Test
    @Order(2)
    void openOrdersAreAnnouncedLiveAndListedInPages() throws Exception {
        try (Stream<String> live = instance.live()) {
            send(placed(4, CUSTOMER, "book", 1, minute));
            send(placed(5, CUSTOMER, "book", 1, minute));
            send(placed(6, CUSTOMER + "0", "book", 1, minute));
            assertThat(live.anyMatch(line -> line.contains("\"totals\":{\"placed\":6")))
                    .isTrue();
        }
        eventually(() -> {
            assertThat(instance.get(OPEN_ORDERS + "?limit=1").path("next").asString(""))
                    .isEqualTo(id(4).toString());
            assertThat(instance.get(OPEN_ORDERS + "?cursor=" + id(4)).findValuesAsString("orderId"))
                    .containsExactly(id(5).toString());
        });
    }

    @Test
    @Order(3)
    void whatIsInNoMinuteIsNamed() throws Exception {
        send(placed(7, "alice", "book", 1, minute.plus(Duration.ofDays(365))));
        send(placed(8, "alice", "book", 1, Instant.MIN));
        send("alice", "OrderPlaced.v2", "{}");
        for (String payload : Arrays.asList(null, "null", "{", "{}", "x".repeat(1_048_300))) {
            send("alice", "OrderShipped.v1", payload);
        }
        send(placed(9, "alice", "book", 1, minute.minus(Duration.ofHours(2))));
        send(placed(10, "alice", "book", 1, minute.minus(Duration.ofMinutes(30))));
        send(new OrderShipped(id(11), "alice", "T3", minute));

        eventually(() -> {
            JsonNode all = instance.get("");
            assertThat(all.path("warnings").toString())
                    .contains("8 records are not counted", "1 events came after", "1 orders ended without");
            assertThat(all.at("/totals/placed").asInt()).isEqualTo(8);
            assertThat(all.path("minutes")).hasSize(3);
        });
        try (var consumer = new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("order-insights-dead-letters", 0)));
            consumer.seekToBeginning(List.of());
            var letter = consumer.poll(Duration.ofMinutes(1)).iterator().next();
            assertThat(letter.value()).contains(id(7).toString());
            assertThat(letter.headers().lastHeader("insights_cause").value())
                    .asString()
                    .contains("but was written at");
        }
        for (String bad : List.of(
                "/minutes?from=2001-01-01T00:00:00Z",
                "/minutes?to=soon",
                "/best-sellers?limit=0",
                OPEN_ORDERS + "?cursor=x")) {
            assertThat(instance.get(bad).path("status").asInt()).as(bad).isEqualTo(400);
        }
        assertThat(instance.get("/best-sellers?limit=1001").path("detail").asString())
                .isEqualTo("limit must be from 1 to 1000");
    }

    @Test
    @Order(4)
    void numbersAreWholeWhileAnEmptyInstanceJoinsBothRebuildAndOneLeaves() throws Exception {
        takeTheFirstSteps();
        JsonNode before = instance.get("");
        try (Instance first = instance) {
            instance = Instance.start(broker.bootstrapServers(), directory.resolve("second"));
            awaitGeneration(1, before);
            assertThat(first.send("POST", "/rebuild").path("generation").asInt())
                    .isEqualTo(2);
            awaitGeneration(2, before);
            for (Instance each : List.of(first, instance)) {
                eventually(() -> assertThat(each.get(OPEN_ORDERS).path("items")).hasSize(2));
            }
        }
        awaitGeneration(2, before);
        eventually(() ->
                assertThat(admin.listTopics().names().get()).noneMatch(topic -> topic.startsWith("order-insights-1")));
    }

    @Test
    @Order(5)
    void morePartitionsBeginANewGeneration() throws Exception {
        JsonNode before = instance.get("");
        admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(3))).all().get();

        awaitGeneration(3, before);
        assertThat(instance.get(OPEN_ORDERS).path("items")).hasSize(2);
    }

    @Test
    @Order(6)
    void aRebuildFromAShortenedLogMustBeForcedAndSaysSo() throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();

        assertThat(instance.send("POST", "/rebuild").path("status").asInt()).isEqualTo(409);
        instance.send("POST", "/rebuild?force=true");
        eventually(() ->
                assertThat(instance.get("").path("warnings").toString()).contains("2 offsets or more were deleted"));
    }

    @Test
    @Order(7)
    void aDeletedTopicLowersNoNumberUntilARebuildIsForced() throws Exception {
        int placed = instance.get("").at("/totals/placed").asInt();

        admin.deleteTopics(List.of(TOPIC)).all().get();
        eventually(() ->
                assertThat(instance.get("/status").path("trouble").asString()).contains("does not exist"));
        admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 1))).all().get();
        send(placed(12, "alice", "book", 1, minute));

        eventually(() -> {
            JsonNode all = instance.get("");
            assertThat(all.at("/totals/placed").asInt(0)).isEqualTo(placed + 1);
            assertThat(all.path("warnings").toString()).contains("orders_events was deleted and created again");
        });
        assertThat(instance.send("POST", "/rebuild").path("status").asInt()).isEqualTo(409);
        instance.send("POST", "/rebuild?force=true");
        eventually(() -> {
            JsonNode all = instance.get("");
            assertThat(all.at("/totals/placed").asInt(0)).isOne();
            assertThat(all.path("warnings")).isEmpty();
        });
    }

    /// Runs the first steps if a tag filter has skipped them, because later steps need their events.
    @SuppressWarnings("JUnitMethodInvoked") // each step must finish before the next one sends events
    private void takeTheFirstSteps() throws Exception {
        if (!hasBegun) {
            eachEventCountsOnceInItsMinuteWhicheverHalfComesFirst();
            openOrdersAreAnnouncedLiveAndListedInPages();
            whatIsInNoMinuteIsNamed();
        }
    }

    /// Waits for the generation. Meanwhile each response must have the same figures, be a 503 or warn of a standby.
    private void awaitGeneration(int generation, JsonNode numbers) {
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            JsonNode now = instance.get("");
            if (now.path("status").asInt(0) == 503
                    || now.path("warnings").toString().contains("standby")) {
                return false;
            }
            for (String field : List.of("totals", "late", "deadLetters", "minutes", "bestSellers", "sagas")) {
                assertThat(now.path(field)).as("%s", now).isEqualTo(numbers.path(field));
            }
            return now.path("generation").asInt() == generation;
        });
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
    }

    private static String values(JsonNode object) {
        return object.valueStream().map(JsonNode::asString).collect(Collectors.joining(" "));
    }

    private static UUID id(int order) {
        return new UUID(0, order);
    }

    private static OrderPlaced placed(int order, String user, String sku, int pieces, Instant at) {
        return new OrderPlaced(id(order), user, List.of(new OrderLine(sku, pieces, 100)), 100L * pieces, at);
    }

    private void send(OrderEvent event) throws Exception {
        send(
                event.userId(),
                event.getClass().getSimpleName() + ".v1",
                JsonMapper.shared().writeValueAsString(event));
    }

    private void send(String user, String type, String payload) throws Exception {
        var record = new ProducerRecord<>(TOPIC, user, payload);
        record.headers().add("ce_type", type.getBytes(UTF_8));
        producer.send(record).get();
    }

    private Map<String, Object> client() {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }
}
