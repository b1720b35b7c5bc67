package io.highwater.orchestrator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.inventory.StockReleased;
import io.highwater.contracts.inventory.StockReturned;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.payments.PaymentAuthorized;
import io.highwater.contracts.payments.PaymentCaptured;
import io.highwater.contracts.payments.PaymentRefunded;
import io.highwater.testing.Postgres;
import io.highwater.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Tests that this version opens a database of the released orchestrator, with sagas in every state.
@Tag("full")
class ReleasedDatabaseIT {
    private static final String DATABASE = "released_sagas";
    private static final Instant LAST_WRITE = Instant.parse("2026-12-01T10:35:23.002Z");
    private static final UUID NEEDS_OPERATOR = order(1);
    private static final UUID RUNNING = order(2);
    private static final UUID COMPENSATING = order(3);
    private static final UUID SUSPENDED = order(4);
    private static final UUID RETURNING = order(5);

    private final TestClock clock = new TestClock();

    @Test
    void itsSagasGoOnWhereTheyWereAndEnd() throws Exception {
        createReleasedDatabase();
        try (var service = SagaService.start(clock, "localhost:1", DATABASE)) {
            assertThat(states(service))
                    .containsExactly("RUNNING", "COMPLETED", "SUSPENDED", "COMPENSATING", "RUNNING", "NEEDS_OPERATOR");

            clock.advance(Duration.ofSeconds(10));
            service.scan();
            service.post("/sagas/%s/retry".formatted(service.sagaOf(NEEDS_OPERATOR)), "{\"reason\":\"it is back\"}");
            service.post("/sagas/%s/resume".formatted(service.sagaOf(SUSPENDED)), "{\"reason\":\"checked\"}");
            for (var order : List.of(RUNNING, SUSPENDED)) {
                service.reply(order, new PaymentAuthorized(service.sagaOf(order), order, 1999));
            }
            for (var order : List.of(RUNNING, SUSPENDED, NEEDS_OPERATOR)) {
                service.reply(order, new PaymentCaptured(service.sagaOf(order), order, 1999));
                service.announce(order, new OrderConfirmed(order, "alice", 1999, clock.instant()));
                service.announce(order, new OrderShipped(order, "alice", "T-1", clock.instant()));
            }
            service.reply(COMPENSATING, new StockReleased(service.sagaOf(COMPENSATING), COMPENSATING));
            service.announce(COMPENSATING, new OrderRejected(COMPENSATING, "alice", "", "", clock.instant()));
            var returning = service.sagaOf("return", RETURNING);
            service.reply(RETURNING, new PaymentRefunded(returning, RETURNING, 1999));
            service.reply(RETURNING, new StockReturned(returning, RETURNING));
            service.announce(RETURNING, new OrderReturned(RETURNING, "alice", 1999, clock.instant()));

            assertThat(states(service))
                    .containsExactly("COMPLETED", "COMPLETED", "COMPLETED", "REJECTED", "COMPLETED", "COMPLETED");
            assertThat(service.sent(COMPENSATING).getLast().payload()).contains("CREDIT_EXCEEDED", "limit 1000");
        }
    }

    /// Returns the states of the sagas, newest first.
    private static List<String> states(SagaService service) throws Exception {
        return service.get("/sagas").findValuesAsString("state");
    }

    private void createReleasedDatabase() throws IOException {
        new JdbcTemplate(new DriverManagerDataSource(
                        TestDatabase.jdbcUrl("postgres"), Postgres.SUPERUSER, Postgres.SUPERUSER))
                .execute("CREATE DATABASE %s OWNER sagas".formatted(DATABASE));
        var database = new DriverManagerDataSource(TestDatabase.jdbcUrl(DATABASE), "sagas", "sagas");
        Flyway.configure()
                .dataSource(database)
                .locations("db/outbox", "db/migration")
                .target("4")
                .load()
                .migrate();
        new JdbcTemplate(database)
                .execute(asOfNow(new ClassPathResource("released-sagas.sql").getContentAsString(UTF_8)));
    }

    private String asOfNow(String rows) {
        var age = Duration.ofMillis(clock.millis() - LAST_WRITE.toEpochMilli());
        return Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z")
                .matcher(rows)
                .replaceAll(time -> Instant.parse(time.group()).plus(age).toString());
    }

    private static UUID order(int number) {
        return UUID.fromString("00000000-0000-7000-8000-00000000000" + number);
    }
}
