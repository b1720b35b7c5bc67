package io.highwater.examples.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.outbox.Outbox;
import io.highwater.outbox.scheduling.ScheduledMessages;
import io.highwater.outbox.tenant.Tenants;
import io.highwater.saga.Sagas;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Operates clinics with a database each.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatingTenantsIT {
    private static final Duration NEVER = Duration.ofDays(1);

    private final World world = new World(Layout.DATABASES, "operated", Integer.MAX_VALUE);
    private final ConfigurableApplicationContext application = Instance.start(
            world.arguments(),
            "spring.main.web-application-type=servlet",
            "server.address=127.0.0.1",
            "server.port=0",
            "management.endpoints.web.exposure.include=*",
            "management.endpoint.health.show-details=always",
            "highwater.saga.endpoints.enabled=true",
            "highwater.listener.attempts=2");
    private final Clinics clinics = application.getBean(Clinics.class);
    private final RestClient rest = RestClient.builder()
            .baseUrl("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port"))
            .defaultStatusHandler(_ -> true, (_, _) -> {})
            .build();

    @BeforeAll
    void startRelays() {
        world.startRelays(Instance.CLINICS);
    }

    @AfterAll
    void stop() {
        application.close();
        world.close();
    }

    @Test
    void aTenantWhoseDatabaseIsDownDelaysOnlyItself() {
        world.setDown("south", true);
        try {
            for (int n = 0; n < 20; n++) {
                send("waiting-" + n, "south", Map.of(Tenants.HEADER, "south"));
            }
            Instance.book(application, "north", "waiting-0", Duration.ofMillis(100));

            // That is less than the pool's timeout, and than the time for which a deadline waits for unread records.
            await().atMost(Duration.ofSeconds(25))
                    .until(() ->
                            world.notesOf("north").containsAll(World.expected("north", "waiting-0", World.ALL_NOTES)));
            assertThat(get("/actuator/health/tenants").toString()).contains("WAITING", "south");
            assertThat(get("/sagas").path("unreachableTenants").toString()).isEqualTo("[\"south\"]");
        } finally {
            world.setDown("south", false);
        }

        awaitNotes("south", "waiting-19", List.of("reserved", "invoiced", "listed"));
        assertThat(world.dumpOf("visits-dlt")).noneMatch(letter -> letter.contains("waiting-"));
    }

    @Test
    void aTenantIsAddedWithoutARestart() {
        world.create("east");
        clinics.open("east");
        Instance.book(application, "east", "first", Duration.ofMillis(100));
        world.startRelays(List.of("east"));

        awaitNotes("east", "first", World.ALL_NOTES);
    }

    @Test
    void aRecordWithAMissingOrUnknownTenantBecomesADeadLetter() {
        send("missing", "nowhere", Map.of());
        send("unknown", "nowhere", Map.of(Tenants.HEADER, "nowhere"));

        await().atMost(World.TIMEOUT)
                .untilAsserted(() -> assertThat(world.dumpOf("visits-dlt"))
                        .anyMatch(letter -> letter.startsWith("missing") && letter.contains("the record has no tenant"))
                        .anyMatch(letter -> letter.startsWith("unknown") && letter.contains("'nowhere' is not among")));
        assertThat(world.notes()).noneMatch(note -> note.contains("nowhere"));
        assertThat(post("/actuator/erasure", Map.of("keys", "missing", "tenant", "west"))
                        .toString())
                .contains("dead letters in visits-dlt, of other groups or without a tenant");
    }

    @Test
    void aMessageNeedsAListedTenantThatWasSetBeforeItsTransaction() {
        var transactions = application.getBean(TransactionTemplate.class);
        Runnable append = () -> application.getBean(Outbox.class).append("visits", "refused", new Visit.Confirmed());
        Runnable start = () -> application.getBean(Sagas.class).start("visit", "refused", new Visit("refused", ""));

        for (var change : List.of(append, start)) {
            assertThatThrownBy(() -> clinics.runAs(
                            "north", () -> transactions.executeWithoutResult(_ -> clinics.runAs("west", change))))
                    .hasMessageContaining("set the tenant before the transaction begins");
        }
        assertThatThrownBy(start::run).hasMessageContaining("this thread has no tenant");
        assertThatThrownBy(() -> clinics.runAs("nowhere", start)).hasMessageContaining("not among Tenants.all()");
    }

    @Test
    void theOperatorsListsCoverEachTenant() {
        List.of("north", "west").forEach(clinic -> Instance.book(application, clinic, "listed", NEVER));
        List.of("north", "west").forEach(clinic -> awaitNotes(clinic, "listed", List.of("invoiced")));

        var sagas = get("/sagas?businessKey=listed").path("items");
        assertThat(sagas.findValuesAsString("tenant")).containsExactlyInAnyOrder("north", "west");
        assertThat(get("/sagas/" + sagas.get(0).path("sagaId").asString()).path("tenant"))
                .isEqualTo(sagas.get(0).path("tenant"));
        assertThat(get("/sagas?businessKey=listed&tenant=west").path("items")).hasSize(1);
        assertThat(get("/sagas?tenant=nowhere").path("status").asInt()).isEqualTo(400);

        var first = get("/actuator/scheduledmessages?name=remind-listed&size=1");
        var second = get(
                "/actuator/scheduledmessages?name=remind-listed&size=1&cursor={cursor}",
                first.path("nextCursor").asString());
        assertThat(Stream.of(first, second).flatMap(page -> page.findValuesAsString("tenant").stream()))
                .containsExactly("north", "west");
        var sendNow = "/actuator/scheduledmessages/%s/send-now"
                .formatted(second.findValue("id").asLong());
        assertThat(post(sendNow, Map.of()).path("detail").asString()).isEqualTo("name the tenant");
        post(sendNow, Map.of("tenant", "west"));
        awaitNotes("west", "listed", List.of("reminded"));
        clinics.runAs(
                "north",
                () -> assertThat(application.getBean(ScheduledMessages.class).find("remind-listed"))
                        .isPresent());

        assertThat(post("/actuator/erasure", Map.of("keys", "listed", "tenant", "west"))
                        .at("/report/erased/sagas")
                        .asInt())
                .isOne();
        assertThat(get("/sagas?businessKey=listed").findValuesAsString("tenant"))
                .containsExactly("north");
    }

    @Test
    void anUntypedListenerRunsAsTheTenantOfItsRecordAndKeepsItsRetries() {
        var listener = new Untyped(clinics, new CopyOnWriteArrayList<>());
        world.broker.createTopic("untyped", 1);
        world.broker.send("untyped", "key", "first", Map.of(Tenants.HEADER, "west"));
        world.broker.send("untyped", "key", "second", Map.of());

        application.getAutowireCapableBeanFactory().initializeBean(listener, "untyped");

        await().atMost(World.TIMEOUT).until(() -> Collections.frequency(listener.heard(), "second as null") >= 2);
        assertThat(listener.heard()).containsOnly("first as west", "second as null");
    }

    record Untyped(Clinics clinics, List<String> heard) {
        @KafkaListener(groupId = "untyped", topics = "untyped", properties = "auto.offset.reset=earliest")
        CompletableFuture<Void> on(String text) {
            heard.add(text + " as " + clinics.current());
            return text.equals("first")
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.failedFuture(new IllegalStateException("later"));
        }
    }

    private void send(String visit, String clinic, Map<String, String> tenantHeader) {
        var headers = new HashMap<>(tenantHeader);
        headers.putAll(Map.of("ce_id", visit, "ce_type", "VisitBooked.v1"));
        var booked = new Visit.Booked(new Visit(visit, Instance.addressOf(clinic, visit)));
        world.broker.send("visits", visit, JsonMapper.shared().writeValueAsString(booked), headers);
    }

    private void awaitNotes(String clinic, String visit, List<String> whats) {
        await().atMost(World.TIMEOUT)
                .untilAsserted(() -> assertThat(world.notesOf(clinic))
                        .containsOnlyOnceElementsOf(World.expected(clinic, visit, whats)));
    }

    private JsonNode get(String path, Object... variables) {
        return Objects.requireNonNull(rest.get().uri(path, variables).retrieve().body(JsonNode.class));
    }

    private JsonNode post(String path, Map<String, String> body) {
        return Objects.requireNonNull(
                rest.post().uri(path).body(body).retrieve().body(JsonNode.class));
    }
}
