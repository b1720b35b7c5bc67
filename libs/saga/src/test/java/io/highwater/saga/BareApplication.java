package io.highwater.saga;

import static io.highwater.saga.engine.TripSaga.TIMING;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.ListenersAutoConfiguration;
import io.highwater.outbox.Envelope;
import io.highwater.outbox.MessageTypes;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.schema.SetupException;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.TripSaga;
import io.highwater.saga.engine.TripSaga.Sorry;
import io.highwater.saga.engine.TripSaga.Trip;
import io.highwater.saga.internal.messaging.SagaMessageListener;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.StoredSaga;
import io.highwater.saga.web.SagaEndpointsAutoConfiguration;
import io.highwater.testing.TestDatabase;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Base class that runs the library with a data source but no broker. Tests pass replies directly to the listener.
abstract class BareApplication {
    static final JdbcClient JDBC =
            JdbcClient.create(new DriverManagerDataSource(TestDatabase.jdbcUrl("sagas"), "sagas", "sagas"));
    static final SagaDefinition<Trip> V1 = TripSaga.definition(TIMING);
    static final SagaDefinition<Trip> V2 = TripSaga.parallel(TIMING);
    static final Trip ADA = new Trip("ada");

    final List<SagaEnded> ends = new CopyOnWriteArrayList<>();

    @BeforeEach
    void forgetAllSagas() {
        JDBC.sql("""
            DO $$ BEGIN
                IF to_regclass('saga_instance') IS NOT NULL THEN
                    DELETE FROM saga_instance; DELETE FROM saga_input; DELETE FROM saga_route; DELETE FROM saga_answer;
                END IF;
            END $$\
            """).update();
    }

    /// Returns a definition with only the payment step, whose refusals are routed by business key.
    static SagaDefinition<Trip> paying(String type) {
        return SagaDefinition.of(type, 1, Trip.class)
                .step(TripSaga.pay())
                .repliesOn("trip_replies")
                .repliesByBusinessKey("trip_replies", Sorry.class, Sorry::reason)
                .build();
    }

    /// Returns an application without periodic scans. The library's first scan runs at startup, and would lock rows
    /// that the test's own scan then skips.
    WebApplicationContextRunner application(SagaDefinition<?>... definitions) {
        return withPeriodicScans(definitions).withBean(ScanStopper.class);
    }

    WebApplicationContextRunner withPeriodicScans(SagaDefinition<?>... definitions) {
        var application = new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        KafkaAutoConfiguration.class,
                        JdbcOutboxAutoConfiguration.class,
                        ListenersAutoConfiguration.class,
                        SagaAutoConfiguration.class,
                        SagaEndpointsAutoConfiguration.class))
                .withPropertyValues(
                        "spring.datasource.url=" + TestDatabase.jdbcUrl("sagas"),
                        "spring.datasource.username=sagas",
                        "spring.datasource.password=sagas",
                        "spring.datasource.hikari.minimum-idle=1",
                        "spring.kafka.bootstrap-servers=localhost:1",
                        "spring.kafka.listener.auto-startup=false",
                        "highwater.saga.scan-interval=1h")
                .withBean(Ends.class, () -> new Ends(ends));
        for (int index = 0; index < definitions.length; index++) {
            var definition = definitions[index];
            application = application.withBean("definition" + index, SagaDefinition.class, () -> definition);
        }
        return application;
    }

    record ScanStopper() {
        @EventListener
        void on(ContextRefreshedEvent started) {
            started.getApplicationContext()
                    .getBean("highwaterSagaDeadlines", PeriodicTask.class)
                    .stop();
        }
    }

    record Ends(List<SagaEnded> heard) {
        @EventListener
        void on(SagaEnded ended) {
            heard.add(ended);
        }
    }

    static void assertRefused(WebApplicationContextRunner application, String sentence) {
        application.run(
                app -> assertThat(Stream.iterate(app.getStartupFailure(), Objects::nonNull, Throwable::getCause))
                        .filteredOn(SetupException.class::isInstance)
                        .extracting(Throwable::getMessage)
                        .singleElement()
                        .asString()
                        .contains(sentence));
    }

    static void reply(ApplicationContext app, UUID sagaId, Object... replies) {
        deliver(app, sagaId.toString(), "", List.of(replies));
    }

    /// Delivers each reply in a transaction, as the listener does.
    static void deliver(ApplicationContext app, String key, String cause, List<Object> replies) {
        var receiver = app.getBean(SagaMessageListener.class);
        for (var reply : replies) {
            var envelope = envelope(key, cause, reply);
            var message = receiver.messages().contains(reply.getClass()) ? reply : envelope;
            transactions(app).executeWithoutResult(_ -> receiver.handle(message, envelope));
        }
    }

    static Envelope envelope(String key, String cause, Object message) {
        var id = UUID.randomUUID().toString();
        var type = MessageTypes.of(message.getClass()).orElseThrow();
        var payload = JsonMapper.shared().writeValueAsBytes(message);
        return new Envelope(id, type, "", "", Instant.EPOCH, "", cause, "", key, payload, "trip_replies", 0, 0);
    }

    /// Returns a client that joins the application's transactions.
    static JdbcClient jdbc(ApplicationContext app) {
        return JdbcClient.create(app.getBean(DataSource.class));
    }

    static StoredSaga saga(ApplicationContext app, UUID id) {
        return app.getBean(SagaViews.class).get(id).orElseThrow();
    }

    static TransactionTemplate transactions(ApplicationContext app) {
        return new TransactionTemplate(app.getBean(PlatformTransactionManager.class));
    }

    /// Returns the id of the saga's only command.
    static String commandOf(UUID sagaId) {
        return JDBC.sql("SELECT id FROM outbox_event WHERE message_key = ?")
                .param(sagaId.toString())
                .query(String.class)
                .single();
    }

    static List<String> sent(UUID sagaId) {
        return JDBC.sql("SELECT type FROM outbox_event WHERE message_key = ? ORDER BY created_at")
                .param(sagaId.toString())
                .query((row, _) -> row.getString(1))
                .list();
    }
}
