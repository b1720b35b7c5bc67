package io.highwater.examples.trips;

import static io.highwater.examples.trips.Messages.COMMANDS;
import static io.highwater.examples.trips.Messages.REPLIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.saga.Sagas;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.store.SagaViews;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestServer;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Measures how a saga's duration grows with its `ForEach` list. Trips with 100 and 1,000 hotels alternate, through
/// PostgreSQL, the relay, the broker and the participants. Runs only when selected by name.
@HighwaterTest(topics = {COMMANDS, REPLIES})
class ForEachBenchmark {
    private static final int ROUNDS = 5;
    private static final List<Integer> CONCURRENCIES = List.of(10, 100);

    /// PostgreSQL with `synchronous_commit`. The relay sees a commit only when its WAL is written, and waiting for
    /// an asynchronous write would hide all other costs.
    @AutoClose
    private static final TestServer POSTGRES =
            Postgres.start(Map.of("wal_level", "logical", "fsync", "off", "synchronous_commit", "on"));

    @Test
    void tenTimesTheElements(EmbeddedBroker broker) {
        var figures = new LinkedHashMap<String, List<Long>>();
        try (var app = start(broker);
                var _ = broker.startRelay(app.getBean(DataSource.class))) {
            for (int round = 0; round <= ROUNDS; round++) {
                for (int concurrency : CONCURRENCIES) {
                    for (var destination : List.of("Lisbon", "Antarctica")) {
                        for (int hotels : List.of(100, 1_000)) {
                            figures.computeIfAbsent(
                                            "%s at once, to %s, %s hotels".formatted(concurrency, destination, hotels),
                                            _ -> new ArrayList<>())
                                    .add(millisOfTrip(app, "hotels-" + concurrency, destination, hotels));
                        }
                    }
                }
            }
        }
        figures.forEach((trip, millis) -> {
            var sorted = millis.stream().skip(1).sorted().toList(); // The first round warms up.
            System.out.println("%s: %s ms (%s to %s)"
                    .formatted(trip, sorted.get(ROUNDS / 2), sorted.getFirst(), sorted.getLast()));
        });
    }

    /// Times one trip. If the destination is Antarctica, its hotel is sold out and all others are cancelled.
    private static long millisOfTrip(ApplicationContext app, String type, String destination, int hotels) {
        var trip = Trip.of(UUID.randomUUID().toString(), Collections.nCopies(hotels - 1, "Porto"), destination, 1);
        var views = app.getBean(SagaViews.class);
        var id = app.getBean(Sagas.class).start(type, trip.id(), trip);
        await().atMost(Duration.ofMinutes(2)).until(() -> views.load().isEmpty());

        assertThat(app.getBean(JdbcClient.class)
                        .sql("SELECT count(*) FROM booking WHERE trip = ?")
                        .param(trip.id())
                        .query(Integer.class)
                        .single())
                .isEqualTo(destination.equals("Antarctica") ? 0 : hotels);
        var saga = views.get(id).orElseThrow();
        return saga.state().startedAt().until(saga.updatedAt()).toMillis();
    }

    private static ConfigurableApplicationContext start(EmbeddedBroker broker) {
        return new SpringApplicationBuilder(TripApplication.class)
                .initializers((GenericApplicationContext context) -> CONCURRENCIES.forEach(concurrency ->
                        context.registerBean("hotels" + concurrency, SagaDefinition.class, () -> hotels(concurrency))))
                .run(
                        "--server.address=localhost",
                        "--server.port=0",
                        "--logging.level.root=WARN",
                        "--spring.datasource.url=" + Postgres.jdbcUrl(POSTGRES, "postgres"),
                        "--spring.datasource.username=" + Postgres.SUPERUSER,
                        "--spring.datasource.password=" + Postgres.SUPERUSER,
                        "--highwater.outbox.relay-role=",
                        "--spring.kafka.bootstrap-servers=" + broker.bootstrapServers());
    }

    private static SagaDefinition<Trip> hotels(int concurrency) {
        return SagaDefinition.of("hotels-" + concurrency, 1, Trip.class)
                .step(TripSagas.hotels(concurrency))
                .repliesOn(REPLIES)
                .build();
    }
}
