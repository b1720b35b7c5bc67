package io.highwater.examples.cards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.examples.cards.Messages.Payment;
import io.highwater.examples.cards.ProviderStandIn.Moment;
import io.highwater.examples.cards.TicketSaga.Purchase;
import io.highwater.saga.SagaResult;
import io.highwater.saga.Sagas;
import io.highwater.saga.engine.SagaStatus;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestServer;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.web.client.RestClient;

/// Tests the application with a real database, relay and broker, and a provider that misbehaves.
@HighwaterTest(topics = {Messages.COMMANDS, Messages.REPLIES})
@Tag("full")
class CardPaymentsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @AutoClose
    private static final TestServer POSTGRES = Postgres.start(Map.of("wal_level", "logical", "fsync", "off"));

    @AutoClose
    private final ProviderStandIn provider = new ProviderStandIn();

    private final EmbeddedBroker broker;
    private final BoxOffice office;

    CardPaymentsIT(EmbeddedBroker broker) {
        this.broker = broker;
        this.office = new BoxOffice(POSTGRES, broker.bootstrapServers(), provider);
    }

    @Test
    void aCardPaysOnlyForTheSeatThatItGetsAlthoughAnswersAreLost() {
        var answers = new AtomicInteger();
        provider.behave((moment, card) ->
                moment != Moment.BEFORE_ANSWERING || (!card.equals("silent") && answers.incrementAndGet() % 2 == 0));
        try (var app = office.start("highwater.listener.attempts=4");
                var _ = broker.startRelay(app.getBean(DataSource.class))) {
            assertThat(buy(app, "A1", "ada")).isEqualTo("A1");
            assertThat(buy(app, "A1", "bob")).isEqualTo("SEAT_TAKEN");
            assertThat(buy(app, "A2", "empty")).isEqualTo("DECLINED");

            var unanswered = start(app, "unanswered", "A3", "silent");
            await().atMost(TIMEOUT).until(() -> provider.chargesOf("silent") == 1);
            app.getBean(Sagas.class).cancel(TicketSaga.TYPE, "unanswered", "the customer has left");
            broker.published(Messages.COMMANDS + "-dlt").awaitAtLeast(1);
            provider.behave((_, _) -> true);
            assertThat(unanswered.join().status()).isEqualTo(SagaStatus.REJECTED);
        }

        assertThat(List.of("ada", "bob", "silent"))
                .extracting(provider::chargesOf)
                .containsOnly(1L);
        assertThat(List.of("ada", "bob", "silent"))
                .extracting(provider::balanceOf)
                .containsExactly(1L, 0L, 0L);
    }

    @Test
    void twoHundredSlowCallsRunAtOnceWithTenConnections() {
        var allCalling = new CountDownLatch(200);
        var haveAllMet = new AtomicBoolean(true);
        provider.behave((moment, _) -> {
            if (moment == Moment.BEFORE_ACTING) {
                allCalling.countDown();
                haveAllMet.compareAndSet(true, allCalling.await(50, TimeUnit.SECONDS));
                Thread.sleep(Duration.ofSeconds(2));
            }
            return true;
        });
        try (var app = office.start(
                        "spring.http.clients.read-timeout=1m", "spring.datasource.hikari.maximum-pool-size=10");
                var _ = broker.startRelay(app.getBean(DataSource.class))) {
            var sagas = IntStream.range(0, 200)
                    .mapToObj(i -> start(app, "slow-" + i, "B" + i, "ada"))
                    .toList();

            assertThat(sagas).allMatch(saga -> saga.join().status() == SagaStatus.COMPLETED);
        }

        assertThat(haveAllMet).isTrue();
        assertThat(provider.chargesOf("ada")).isEqualTo(200);
    }

    @Test
    void chargesMinusRefundsEqualTheCompletedSagasAlthoughTheParticipantIsKilled() {
        var random = new Random(Long.getLong("sim.seed", 1));
        var moments = new ArrayList<>(List.of(Moment.values()));
        Collections.shuffle(moments, random);
        var sagas = new ArrayList<CompletableFuture<SagaResult<Purchase>>>();
        try (var app = office.start();
                var _ = broker.startRelay(app.getBean(DataSource.class))) {
            var ownListener = app.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("cards");
            await().atMost(TIMEOUT).until(ownListener::isRunning);
            ownListener.stop();
            for (var moment : moments) {
                for (int i = 0; i < 10; i++) {
                    var key = "killed-" + sagas.size();
                    sagas.add(start(app, key, "C" + random.nextInt(20), key));
                    if (random.nextInt(3) == 0) {
                        app.getBean(Sagas.class).cancel(TicketSaga.TYPE, key, "the customer has left");
                    }
                }
                killParticipant(moment, 1 + random.nextInt(5));
            }
            provider.behave((_, _) -> true);
            ownListener.start();

            for (var saga : sagas) {
                var end = saga.join();
                assertThat(provider.balanceOf(end.data().payment().card()))
                        .as("charges minus refunds of %s", end)
                        .isEqualTo(end.status() == SagaStatus.COMPLETED ? 1 : 0);
            }
        }

        assertThat(sagas).extracting(saga -> saga.join().status()).contains(SagaStatus.COMPLETED, SagaStatus.REJECTED);
    }

    /// Runs the participant as a process, and kills it at a moment of its nth request.
    private void killParticipant(Moment when, int nth) {
        var participant = new CompletableFuture<Process>();
        var requests = new AtomicInteger();
        provider.behave((moment, _) -> {
            if (moment == when && requests.incrementAndGet() == nth) {
                participant.join().destroyForcibly().waitFor();
            }
            return true;
        });
        participant.complete(office.fork(
                "spring.main.web-application-type=none",
                "spring.kafka.consumer.properties.group.instance.id=participant", // It takes the place of the killed
                // one.
                "spring.kafka.consumer.properties.session.timeout.ms=6000",
                "spring.kafka.consumer.properties.heartbeat.interval.ms=1000",
                "highwater.outbox.saga-steps.call-lease=1s"));
        try {
            assertThat(participant.join().onExit()).succeedsWithin(TIMEOUT);
        } finally {
            participant.join().destroyForcibly();
        }
    }

    private static CompletableFuture<SagaResult<Purchase>> start(
            ApplicationContext app, String key, String seat, String card) {
        var sagas = app.getBean(Sagas.class);
        var id = sagas.start(TicketSaga.TYPE, key, new Purchase(seat, new Payment(card, 2500)));
        return sagas.whenEnded(id, Purchase.class, TIMEOUT);
    }

    /// Repeats the request while it is pending, as a client does.
    private static String buy(ApplicationContext app, String seat, String card) {
        var http = RestClient.create("http://localhost:" + app.getEnvironment().getProperty("local.server.port"));
        var id = UUID.randomUUID();
        return await().atMost(TIMEOUT)
                .until(
                        () -> http.put()
                                .uri("/purchases/{id}", id)
                                .body(new Purchase(seat, new Payment(card, 2500)))
                                .exchange((_, response) -> response.bodyTo(String.class)),
                        answer -> !answer.equals("PENDING"));
    }
}
