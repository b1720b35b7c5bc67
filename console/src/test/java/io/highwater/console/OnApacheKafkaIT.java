package io.highwater.console;

import static io.highwater.console.RunningConsole.answer;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.util.HtmlUtils;

/// Tests the console over HTTP, on Apache Kafka and with an outside identity provider. The services are stubs.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class OnApacheKafkaIT {
    private static final String SAGA = "00000000-0000-7000-8000-000000000001";

    private ApacheKafka kafka;
    private Admin admin;
    private KafkaProducer<String, String> producer;
    private RunningConsole console;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        kafka = ApacheKafka.start(ApacheKafkaSettings.in(directory));
        Map<String, Object> cluster = Map.of("bootstrap.servers", kafka.bootstrapServers());
        admin = Admin.create(cluster);
        admin.createTopics(Stream.of("orders_events", "payment_commands", "saga_replies", "letters", "parcels")
                        .map(name -> new NewTopic(name, 2, (short) 1))
                        .toList())
                .all()
                .get();
        producer = new KafkaProducer<>(cluster, new StringSerializer(), new StringSerializer());
        console = new RunningConsole(kafka.bootstrapServers());
    }

    @AfterAll
    void stop() {
        console.close();
        producer.close();
        admin.close();
        kafka.close();
    }

    @Test
    void theProviderIsDiscoveredAndOnlyItsTokensForThisPlatformCount() throws Exception {
        assertThat(Stream.of(
                        console.get("/erasure", console.operator()),
                        console.get(
                                "/erasure",
                                console.operator().claim("scope", null).claim("scp", List.of("operator"))),
                        console.get("/erasure", console.operator().claim("scope", "openid")),
                        console.get("/erasure", console.operator().audience("wiki")),
                        console.get("/erasure", console.operator().issuer("https://other.test"))))
                .map(answer -> answer.statusCode())
                .containsExactly(200, 200, 403, 401, 401);

        console.rotateKey();

        assertThat(console.get("/erasure", console.operator()).statusCode()).isEqualTo(200);
    }

    @Test
    void theClusterPagesShowApacheKafka() {
        awaitPage("/cluster", page -> assertThat(page).contains("1 of 1", "the controller is"));
        awaitPage("/cluster/brokers/1", page -> assertThat(page).contains("log.dirs"));
        awaitPage("/cluster/topics", page -> assertThat(page).contains("saga_replies"));
        awaitPage("/cluster/topics/letters", page -> assertThat(page).contains("retention.ms", "Partition 1"));
    }

    @Test
    void aPartitionWithoutACommitCountsInTheLag() throws Exception {
        for (int partition : List.of(0, 0, 0, 1, 1, 1, 1, 1)) {
            producer.send(new ProducerRecord<>("letters", partition, null, "text"))
                    .get();
        }
        admin.alterConsumerGroupOffsets("postman", Map.of(new TopicPartition("letters", 0), new OffsetAndMetadata(1)))
                .all()
                .get();

        awaitPage(
                "/cluster/group?name=postman",
                page -> assertThat(textOf(page)).contains("letters-0 1 3 2 ", "letters-1 none 5 5 "));
        for (String path : List.of("/cluster/groups", "/cluster/topics/letters")) {
            awaitPage(path, page -> assertThat(textOf(page)).containsPattern("postman Classic empty 7 "));
        }
    }

    @Test
    void aGroupThatHasNeverCommittedLagsInTheTopicsOfItsMembers() throws Exception {
        producer.send(new ProducerRecord<>("parcels", 1, null, "text")).get();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                kafka.bootstrapServers(),
                "group.id",
                "courier",
                "group.protocol",
                "consumer",
                "enable.auto.commit",
                false);
        try (var member = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("parcels"));

            awaitPage("/cluster/group?name=courier", page -> {
                member.poll(Duration.ZERO);
                assertThat(textOf(page)).contains("parcels-1 none 1 1 ");
            });
        }
    }

    @Test
    void everyIdOfARequestFindsAllOfItsMessages() {
        String key = "b9d1c7a2-51f0-4c55-9d1e-0123456789ab";
        String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        send("orders_events", key, "announced", trace, "", "");
        send("payment_commands", "saga", "command", trace, key, "");
        send("saga_replies", "saga", "reply", trace, key, "command");
        send("orders_events", "room", "booked", trace, key, "command");
        send("orders_events", key, "confirmed", trace, "", "");
        send("orders_events", "other", "foreign", "5".repeat(32), "", "");

        for (String id : List.of(key, key.substring(30), trace, "%5B" + trace + "%5D", "announced", "reply")) {
            awaitPage("/search?q=" + id, page -> {
                assertThat(all("<strong>(\\w+)\\.v1", page))
                        .as(id)
                        .containsExactlyInAnyOrder("announced", "command", "reply", "booked", "confirmed");
                assertThat(page).doesNotContain("missing");
            });
        }
    }

    @Test
    void aChainSaysWhatItLacksAndOffersItsRest() {
        String trace = "6".repeat(32);
        IntStream.range(0, 230).forEach(number -> send("saga_replies", "k" + number, "m" + number, trace, "", ""));
        send("saga_replies", "k", "orphan", "7".repeat(32), "", "expired");

        String first = awaitPage(
                "/search?q=" + trace,
                page -> assertThat(page).contains("Cut off after 200 events").doesNotContain("missing"));
        String rest = awaitPage(
                linkOf("Later events", first),
                page -> assertThat(page)
                        .contains("Time line")
                        .doesNotContain("missing", "Later events", "class=\"problem\""));

        assertThat(all("<strong>(\\w+)\\.v1", first + rest)).hasSize(230).doesNotHaveDuplicates();
        awaitPage("/search?q=orphan", page -> assertThat(page).contains("Some causes are missing"));
    }

    @Test
    void aFormThatIsSentAgainIsOneOrderAndOneEntry() throws Exception {
        var keys = new CopyOnWriteArrayList<String>();
        console.stub("/order-service/orders", call -> {
            if (call.getRequestMethod().equals("POST")) {
                keys.add(call.getRequestHeaders().getFirst("Idempotency-Key"));
            }
            if (keys.size() <= 1) {
                call.close();
            } else {
                answer(call, 202, "{\"orderId\": \"%s\", \"totalCents\": 1}".formatted(SAGA));
            }
        });
        String form = "formId=%s&userId=zoe&sku="
                .formatted(all("\"formId\" value=\"(.+?)\"", console.page("/orders"))
                        .getFirst());

        assertThat(console.post("/orders", form + "lamp").statusCode()).isEqualTo(504);
        assertThat(console.post("/orders", form + "lamp").statusCode()).isEqualTo(303);
        assertThat(console.post("/orders", form + "lamp").statusCode()).isEqualTo(303);
        assertThat(console.post("/orders", form + "book").statusCode()).isEqualTo(303);

        assertThat(keys).hasSize(3);
        assertThat(keys.get(0)).isEqualTo(keys.get(1)).isNotEqualTo(keys.get(2));
        awaitPage(
                "/attention/audit",
                page -> assertThat(textOf(page))
                        .containsOnlyOnce("lamp for zoe")
                        .contains("lamp for zoe done", "book for zoe done"));
    }

    @Test
    void theAuditHasEachActionOnOnePage() throws Exception {
        for (int number = 0; number < 25; number++) {
            console.post("/break/process-%s/start".formatted(number), "");
        }

        await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
            var actions = new ArrayList<String>();
            for (String path = "/attention/audit"; !path.isEmpty(); ) {
                String page = console.page(path);
                actions.addAll(all("Start (process-\\d+ \\w+)", textOf(page)));
                path = linkOf("Older actions", page);
            }
            assertThat(actions).hasSize(25).doesNotHaveDuplicates().allMatch(action -> action.endsWith("refused"));
        });
    }

    @Test
    void aSagasPageSaysWhatItsCommandWaitsBehind() throws Exception {
        var queued = UUID.randomUUID();
        console.stub("/saga-orchestrator/sagas/" + queued, """
            {"sagaId": "%s", "type": "renewal", "businessKey": "7", "state": "RUNNING", "startedAt": "2026-01-01T00:00:05Z",
             "traceId": "", "detail": "", "timeline": [], "steps": [{"name": "charge", "state": "IN_FLIGHT", "topic": "cards"}],
             "awaiting": {"step": "charge", "attempt": 1, "topic": "cards",
                          "behind": {"sentAt": "2026-01-01T00:00:01Z", "answeredAt": "2026-01-01T00:09:00Z"}}}\
            """.formatted(queued));

        awaitPage(
                "/sagas/" + queued,
                page -> assertThat(page).containsSubsequence("waits behind", "cards", "00:00:01Z", "00:09:00Z"));
    }

    @Test
    void anActionWithoutEffectIsAuditedAsNoChange() throws Exception {
        console.stub("/saga-orchestrator/sagas/" + SAGA, """
            {"sagaId": "%s", "type": "trip", "state": "RUNNING"}\
            """.formatted(SAGA));
        console.stub(
                "/saga-orchestrator/sagas/%s/retry".formatted(SAGA),
                call -> answer(call, bodyOf(call).contains("\"seen\":1") ? 409 : 500, "{}"));
        console.stub("/order-service/orders/" + SAGA, """
            {"status": "RETURNED", "totalCents": 1, "cancellation": {"outcome": "TOO_LATE"}}\
            """);
        console.stub("/outbox-relay/actuator/relay", """
            {"sources": {"sagas": {"state": "STREAMING", "lagSeconds": 0, "sent": 0, "restarts": 0}}}\
            """);
        console.stub("/outbox-relay/actuator/relay/sagas", "{}");
        console.stub(
                "/order-service/actuator/scheduledmessages/7", "{\"message\": {\"id\": 7, \"state\": \"PAUSED\"}}");

        for (String path : List.of(
                "/attention/sagas/%s/retry?step=pay&seen=1".formatted(SAGA),
                "/orders/%s/return".formatted(SAGA),
                "/orders/%s/cancel".formatted(SAGA),
                "/relay/sources/sagas/resume",
                "/cluster/scheduled/order-service/7/pause")) {
            assertThat(console.post(path, "reason=once+more").statusCode())
                    .as(path)
                    .isEqualTo(409);
        }

        awaitPage(
                "/attention/audit",
                page -> assertThat(all("refused (Nothing changed)[^“]*“ once more", textOf(page)))
                        .hasSize(5));
    }

    @Test
    void anInputThatFailsLeadsFromTheAttentionPageToItsDiscard() throws Exception {
        console.stub("/saga-orchestrator/actuator/health", """
            {"status": "UP", "components": {"deadlines": {"status": "WAITING", "details":
                {"waitingFor": ["an instance that can deliver 1 parked inputs of saga trip"]}}}}\
            """);
        console.stub("/saga-orchestrator/sagas/failed-inputs", """
            {"hasMore": false, "unreachableTenants": [], "items": [{"number": 4, "tenant": "north", "sagaId": "%s", "sagaType": "trip",
              "businessKey": "a", "messageType": "Paid.v1", "parkedAt": "2026-01-01T00:00:00Z", "failure": "<boom>"}]}\
            """.formatted(SAGA));
        var discarded = new CopyOnWriteArrayList<String>();
        console.stub("/saga-orchestrator/sagas/failed-inputs/4/discard", call -> {
            discarded.add(call.getRequestURI().getQuery() + bodyOf(call));
            answer(call, 200, "");
        });

        awaitPage("/attention", page -> assertThat(page).contains("1 parked inputs", "href=\"/sagas/failed-inputs\""));
        String list = awaitPage("/sagas/failed-inputs", page -> assertThat(page).contains("&lt;boom&gt;"));
        String form = linkOf("Discard…", list);

        assertThat(console.page(form)).contains("Discard the input 4");
        assertThat(console.post(form, "reason=obsolete").statusCode()).isEqualTo(303);
        assertThat(discarded).singleElement().asString().contains("tenant=north", "obsolete");
    }

    @Test
    void revenueIsShownAfterRefunds() {
        console.stub("/order-insights/insights", """
            {"totals": {"placed": 2, "shipped": 2, "rejected": 0, "returned": 1, "revenueCents": 6998,
                        "refundedCents": 4999}, "minutes": [], "bestSellers": [], "sagas": [], "warnings": []}\
            """);

        awaitPage(
                "/insights",
                page -> assertThat(textOf(page))
                        .contains("Refunded 49.99", "Revenue after refunds 19.99", "Revenue a minute, before refunds"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/orders/12", "/sagas/1%", "/sagas/[1]", "/orders/a%2Fb", "/orders/1;", "/sagas//", "/error"})
    void aMistypedAddressGetsTheConsolesOwnPage(String path) throws Exception {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), console.port())) {
            socket.getOutputStream()
                    .write("GET %s HTTP/1.0\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n"
                            .formatted(path, console.token(console.operator()))
                            .getBytes(UTF_8));

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 40")
                    .contains("text/html", "· Highwater</title>", "use the search");
        }
    }

    private void send(String topic, String key, String id, String trace, String correlation, String cause) {
        var record = new ProducerRecord<>(topic, key, "{}");
        Map.of(
                        "ce_id", id,
                        "ce_type", id + ".v1",
                        "traceparent", "00-%s-00f067aa0ba902b7-01".formatted(trace),
                        "ce_correlationid", correlation,
                        "ce_causationid", cause)
                .forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        var _ = producer.send(record);
        producer.flush();
    }

    /// Returns the page once it passes the check. A page shows a slow source only on a later update.
    private String awaitPage(String path, Consumer<String> check) {
        var pages = new ArrayList<String>();
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .untilAsserted(() -> {
                    pages.add(console.page(path));
                    check.accept(pages.getLast());
                });
        return pages.getLast();
    }

    private static String bodyOf(HttpExchange call) throws IOException {
        return new String(call.getRequestBody().readAllBytes(), UTF_8);
    }

    private static String textOf(String page) {
        return page.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    private static String linkOf(String label, String page) {
        return all("href=\"([^\"]*)\">" + label, page).stream()
                .findFirst()
                .map(HtmlUtils::htmlUnescape)
                .orElse("");
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
