package io.highwater.examples.trips;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.testing.Postgres;
import io.highwater.testing.TestServer;
import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

/// Three releases of the application, one after the other on one database, with a real broker and the real relay.
@HighwaterTest(topics = {Messages.COMMANDS, Messages.REPLIES})
@Tag("full")
class ChangingTheDefinitionIT {
    @AutoClose
    private static final TestServer POSTGRES = Postgres.start(Map.of("wal_level", "logical", "fsync", "off"));

    private final EmbeddedBroker broker;

    ChangingTheDefinitionIT(EmbeddedBroker broker) {
        this.broker = broker;
    }

    @Test
    void runningTripsEndUnderTheVersionThatTheyStartedWith() {
        String early;
        String earlyWithoutHotel;
        try (var first =
                startWithout("tripVersion2", "partners")) { // The partners are down, so the sagas stay running.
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

    /// A release that lacks these beans.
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

    private static String book(ApplicationContext app, String destination, long priceCents) {
        return Objects.requireNonNull(http(app)
                .post()
                .uri("/trips?destination={destination}&priceCents={price}", destination, priceCents)
                .retrieve()
                .body(String.class));
    }

    private static String status(ApplicationContext app, String trip) {
        return Objects.requireNonNull(
                http(app).get().uri("/trips/{id}", trip).retrieve().body(String.class));
    }

    private static List<String> bookings(ApplicationContext app, String trip) {
        return app.getBean(JdbcClient.class)
                .sql("SELECT item FROM booking WHERE trip = ? ORDER BY item")
                .param(trip)
                .query((row, _) -> row.getString("item"))
                .list();
    }

    private static RestClient http(ApplicationContext app) {
        return RestClient.create("http://localhost:" + app.getEnvironment().getProperty("local.server.port"));
    }
}
