package io.highwater.console.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.console.flow.Observation.Backlog;
import io.highwater.console.flow.Observation.Log;
import io.highwater.console.flow.Observation.Quorum;
import io.highwater.console.flow.Topology.Subscription;
import io.highwater.console.service.Health;
import io.highwater.console.service.RelayClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each test breaks one link of a healthy platform, and adds the resulting symptoms of the dependent links.
class DiagnosisTest {
    private static final Health WELL = Health.of(Health.Answer.GIVEN);
    private static final List<String> NONE = List.of();

    private final Map<String, Health> processes = new HashMap<>();
    private final Map<String, RelayClient.Source> sources = new HashMap<>();
    private final Map<String, Log> topics = new HashMap<>();
    private final Map<Subscription, Backlog> backlogs = new HashMap<>();
    private Optional<Quorum> brokers = Optional.of(new Quorum(3, List.of(), ""));

    @BeforeEach
    void allIsWell() {
        processes.put("outbox-relay", WELL);
        Topology.SUBSCRIPTIONS.forEach(subscription -> {
            processes.put(subscription.process(), WELL);
            backlogs.put(subscription, new Backlog(3, Duration.ofSeconds(9), true));
        });
        Topology.OUTBOXES.forEach(outbox -> sources.put(outbox.name(), source("STREAMING")));
        Topology.TOPICS.forEach(topic -> topics.put(topic, new Log(6, 0)));
    }

    @Test
    void aPlatformThatKeepsUpHasNoStopEvenWithoutOneOfThreeBrokers() {
        brokers = Optional.of(new Quorum(2, List.of(3), ""));

        assertThat(blamed()).isEmpty();
    }

    @Test
    void aServiceThatIsDownIsNamedAndNotItsConsumer() {
        processes.put("payment-service", Health.of(Health.Answer.NONE));
        lag("payment-service", "payment_commands");

        assertThat(blamed()).containsExactly("SERVICE [payment-service]");
        assertThat(diagnosis().ofCommand("saga-orchestrator", "payment-service"))
                .hasSize(1);
        assertThat(diagnosis().ofCommand("saga-orchestrator", "inventory-service"))
                .isEmpty();
    }

    @Test
    void aDatabaseIsNamedAndNeitherItsServiceNorItsSourceNorItsConsumer() {
        processes.put(
                "payment-service",
                new Health(
                        Health.Answer.GIVEN,
                        List.of("db"),
                        NONE,
                        List.of("jdbc:postgresql://db/payments: refused"),
                        NONE));
        sources.put("payments", waitsAt("DATABASE", "database cannot be reached: refused"));
        lag("payment-service", "payment_commands");

        assertThat(blamed()).containsExactly("DATABASE [payments]");
    }

    @Test
    void aServerThatHangsIsOneStopForAllItsDatabases() {
        processes.put("order-service", Health.of(Health.Answer.HANGS));
        processes.put("notification-service", Health.of(Health.Answer.HANGS));
        processes.put("notification-dead-letter-worker", Health.of(Health.Answer.HANGS));

        assertThat(blamed()).containsExactly("DATABASE [notifications, orders]");
    }

    @Test
    void aRelayThatIsDownIsOnTheWayOfEveryOrder() {
        processes.put("outbox-relay", Health.of(Health.Answer.NONE));
        sources.clear();

        assertThat(blamed()).containsExactly("RELAY [outbox-relay]");
        assertThat(diagnosis().between("order-service", "saga-orchestrator")).hasSize(1);
        assertThat(diagnosis().ofCommand("saga-orchestrator", "order-service")).hasSize(1);
        assertThat(diagnosis().ofCommand("saga-orchestrator", "unlisted.commands"))
                .hasSize(1);
    }

    @Test
    void aPausedSourceIsNamedAndNotTheServiceWhoseAnswerWaitsInIt() {
        processes.put("outbox-relay", new Health(Health.Answer.GIVEN, List.of("relay"), NONE, NONE, NONE));
        sources.put("inventory", source("HALTED"));

        assertThat(blamed()).containsExactly("SOURCE [inventory]");
        assertThat(diagnosis().ofCommand("saga-orchestrator", "inventory-service"))
                .extracting(RootCause::title)
                .containsExactly("The relay's source inventory is paused");
        assertThat(diagnosis().ofCommand("saga-orchestrator", "payment-service"))
                .isEmpty();
        assertThat(diagnosis().between("order-service", "saga-orchestrator")).isEmpty();
    }

    @Test
    void aSourceThatFailsByItselfGivesItsCause() {
        sources.put("orders", waitsAt("OUTBOX", "the publication is missing"));

        assertThat(blamed()).containsExactly("SOURCE [orders]");
        assertThat(diagnosis().between("order-service", "saga-orchestrator"))
                .extracting(RootCause::cause)
                .containsExactly("The publication is missing.");
    }

    @Test
    void whatHoldsUpOnlyTheRelayIsNamedInItsWords() {
        sources.put("orders", waitsAt("DATABASE", "transaction 7 is open"));
        sources.put("sagas", waitsAt("BROKER", "not authorized"));

        assertThat(blamed()).containsExactly("BROKERS []", "DATABASE [orders]");
        assertThat(diagnosis().stops())
                .extracting(RootCause::cause)
                .containsExactly("Not authorized.", "orders: Transaction 7 is open.");
    }

    @Test
    void aSourceThatAnotherRelayReadsIsNotKnown() {
        sources.put("orders", waitsAt("STANDBY", "another relay reads from slot orders"));

        assertThat(blamed()).isEmpty();
        assertThat(diagnosis().gaps()).containsExactly("Not known: the source orders. Another relay reads it.");
    }

    @Test
    void aMissingTopicIsNamedAndNeitherItsSourceNorItsConsumer() {
        topics.put("payment_commands", new Log(0, 0));
        sources.put("sagas", waitsAt("BROKER", "no acknowledgement since 08:00"));
        processes.put("payment-service", waitingForBroker());

        assertThat(blamed()).containsExactly("TOPIC [payment_commands]");
    }

    @Test
    void theMissingTopicOfAnotherApplicationIsNamedToo() {
        sources.put(
                "loyalty",
                new RelayClient.Source(
                        "STREAMING", null, "any words", "TOPIC", null, null, 0L, 0, null, null, null, 0, 0, "points"));

        assertThat(blamed()).containsExactly("TOPIC [points]");
    }

    @Test
    void brokersWithoutAMajorityAreNamedAndNothingThatNeedsThem() {
        brokers = Optional.of(new Quorum(1, List.of(2, 3), ""));
        topics.put("orders_events", new Log(6, 4));
        sources.put("orders", waitsAt("BROKER", "no acknowledgement since 08:00"));
        processes.put("saga-orchestrator", waitingForBroker());
        lag("payment-service", "payment_commands");

        assertThat(blamed()).containsExactly("BROKERS [2, 3]");
    }

    @Test
    void aClusterThatDoesNotAnswerIsNamed() {
        brokers = Optional.of(new Quorum(0, List.of(), "The cluster does not answer in time."));
        topics.clear();

        assertThat(blamed()).containsExactly("BROKERS []");
    }

    @Test
    void nothingIsBlamedForWaitingWhileTheClusterIsNotKnown() {
        brokers = Optional.empty();
        sources.put("orders", waitsAt("BROKER", "no acknowledgement since 08:00"));
        lag("payment-service", "payment_commands");

        assertThat(blamed()).isEmpty();
    }

    @Test
    void aConsumerThatLagsOrHasStoppedIsNamedAndNotItsService() {
        lag("payment-service", "payment_commands");
        processes.put(
                "order-service",
                new Health(Health.Answer.GIVEN, List.of("listeners"), List.of("bad setting"), NONE, NONE));

        assertThat(blamed()).containsExactly("CONSUMER [order-service]", "CONSUMER [payment-service]");
    }

    @Test
    void aProviderIsNamedOnceAndStopsNoOrder() {
        var open = new Health(Health.Answer.GIVEN, NONE, NONE, NONE, List.of("SMS"));
        processes.put("notification-service", open);
        processes.put("notification-dead-letter-worker", open);

        assertThat(blamed()).containsExactly("PROVIDER [SMS]");
        assertThat(diagnosis().ofCommand("saga-orchestrator", "order-service")).isEmpty();
    }

    private Diagnosis diagnosis() {
        return Diagnosis.of(
                new Observation(processes, sources, brokers, topics, backlogs, NONE), Duration.ofSeconds(10));
    }

    private List<String> blamed() {
        return diagnosis().stops().stream()
                .map(stop -> stop.link() + " " + stop.names())
                .toList();
    }

    private void lag(String process, String topic) {
        backlogs.put(new Subscription(process, topic), new Backlog(3, Duration.ofSeconds(10), true));
    }

    private static Health waitingForBroker() {
        return new Health(Health.Answer.GIVEN, NONE, NONE, List.of("the broker at kafka:9092: timed out"), NONE);
    }

    private static RelayClient.Source waitsAt(String link, String cause) {
        return new RelayClient.Source("STREAMING", null, cause, link, null, null, 0L, 0, null, null, null, 0, 0, null);
    }

    private static RelayClient.Source source(String state) {
        return new RelayClient.Source(state, null, null, null, null, null, 0L, 0, null, null, null, 0, 0, null);
    }
}
