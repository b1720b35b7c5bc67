package io.highwater.examples.trips;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.saga.engine.SagaStatus;
import io.highwater.saga.store.SagaViews;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestServer;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.client.RestClient;

/// Tests several releases and instances of the application on one database, with a real broker and relay.
@HighwaterTest(topics = {Messages.COMMANDS, Messages.REPLIES})
@Tag("full")
class TripsIT {
    @AutoClose
    private static final TestServer POSTGRES = Postgres.start(Map.of("wal_level", "logical", "fsync", "off"));

    private final EmbeddedBroker broker;

    TripsIT(EmbeddedBroker broker) {
        this.broker = broker;
    }

    @Test
    void runningTripsEndUnderTheVersionThatTheyStartedWith() {
        String early;
        String earlyWithoutHotel;
        try (var first = startWithout(
                "tripVersion2",
                "tripVersion3",
                "tripVersion4",
                "participantListener")) { // The partners are down, so the sagas stay running.
            early = book(first, "Lisbon", 90_000);
            earlyWithoutHotel = book(first, "Antarctica", 90_000);
        }

        assertThatThrownBy(() -> startWithout("tripVersion1"))
                .hasMessageStartingWith(
                        "This start would strand 2 running sagas of trip version 1, which is not defined");

        try (var both = startWithout();
                var _ = broker.startRelay(both.getBean(DataSource.class))) {
            var late = book(both, "Lisbon", 90_000);
            var lateWithoutHotel = book(both, "Antarctica", 90_000);
            var lateWithoutMoney = book(both, "Lisbon", 900_000);
            decide(both, lateWithoutMoney, true);

            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(
                                    Stream.of(early, earlyWithoutHotel, late, lateWithoutHotel, lateWithoutMoney)
                                            .map(trip -> status(both, trip) + " " + bookings(both, trip)))
                            .containsExactly(
                                    "BOOKED [flight, hotel]",
                                    "SOLD_OUT []",
                                    "BOOKED [car, flight, hotel]",
                                    "SOLD_OUT []",
                                    "DECLINED []"));
        }

        try (var second = startWithout("tripVersion1")) {
            assertThat(status(second, early)).isEqualTo("BOOKED");
        }
    }

    @Test
    void tripsWaitForTheirApprovalAcrossARestartOfBothInstances() {
        String approved;
        String denied;
        try (var first = startWithout();
                var second = startWithout();
                var _ = broker.startRelay(first.getBean(DataSource.class))) {
            approved = book(first, "Tokyo", 300_000, "Osaka", "Osaka");
            denied = book(second, "Tokyo", 300_000, "Osaka");
            var soldOut = book(first, "Tokyo", 300_000, "A", "B", "C", "D", "E", "F", "Antarctica", "G", "H", "I", "J");
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> first.getBean(SagaViews.class).load().keySet().equals(Set.of(SagaStatus.WAITING)));
            assertThat(status(first, soldOut) + " " + bookings(first, soldOut)).isEqualTo("SOLD_OUT []");
        }

        try (var first = startWithout();
                var second = startWithout();
                var _ = broker.startRelay(first.getBean(DataSource.class))) {
            var hotels = rows(first, "SELECT number FROM booking WHERE item = 'hotel' AND trip = ?", denied);
            decide(second, approved, true);
            decide(first, denied, false);

            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(Stream.of(approved, denied)
                                    .map(trip -> status(first, trip) + " " + bookings(first, trip)))
                            .containsExactly("BOOKED [car, flight, hotel, hotel, hotel]", "DENIED []"));
            assertThat(rows(
                            first,
                            "SELECT DISTINCT payload::jsonb ->> 'number' FROM outbox_event WHERE type = 'CancelHotel.v1' AND subject = ?",
                            denied))
                    .hasSize(2)
                    .containsExactlyInAnyOrderElementsOf(hotels);
            assertThat(rows(first, "SELECT cents FROM invoice WHERE trip = ?", approved))
                    .containsExactly("300000");
            assertThatThrownBy(() -> decide(second, denied, true)).hasMessageStartingWith("409");
        }
    }

    /// Starts the application as a release that lacks these beans.
    private ConfigurableApplicationContext startWithout(String... beans) {
        return new SpringApplicationBuilder(TripApplication.class)
                .initializers(context -> context.addBeanFactoryPostProcessor(
                        factory -> List.of(beans).forEach(((BeanDefinitionRegistry) factory)::removeBeanDefinition)))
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

    private static String book(ApplicationContext app, String destination, long priceCents, String... via) {
        return Objects.requireNonNull(http(app)
                .post()
                .uri(
                        "/trips?destination={destination}&priceCents={price}&via={via}",
                        destination,
                        priceCents,
                        String.join(",", via))
                .retrieve()
                .body(String.class));
    }

    private static void decide(ApplicationContext app, String trip, boolean granted) {
        http(app)
                .post()
                .uri("/trips/{id}/approval?granted={granted}", trip, granted)
                .retrieve()
                .toBodilessEntity();
    }

    private static String status(ApplicationContext app, String trip) {
        return Objects.requireNonNull(
                http(app).get().uri("/trips/{id}", trip).retrieve().body(String.class));
    }

    private static List<String> bookings(ApplicationContext app, String trip) {
        return rows(app, "SELECT item FROM booking WHERE trip = ? ORDER BY item", trip);
    }

    private static List<String> rows(ApplicationContext app, String query, String trip) {
        return app.getBean(JdbcClient.class)
                .sql(query)
                .param(trip)
                .query((row, _) -> row.getString(1))
                .list();
    }

    private static RestClient http(ApplicationContext app) {
        return RestClient.create("http://localhost:" + app.getEnvironment().getProperty("local.server.port"));
    }
}
