package io.highwater.saga;

import io.highwater.outbox.CommitCheck;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.PayloadReader;
import io.highwater.outbox.TraceContext;
import io.highwater.outbox.consume.GroupProgress;
import io.highwater.outbox.consume.ListenersAutoConfiguration;
import io.highwater.outbox.consume.Subscriptions;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.schema.Schema;
import io.highwater.outbox.schema.SchemaSettings;
import io.highwater.outbox.schema.Schemas;
import io.highwater.outbox.schema.Tables;
import io.highwater.outbox.transaction.TransactionGuard;
import io.highwater.outbox.transaction.TransactionHeartbeat;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.internal.data.SagaJson;
import io.highwater.saga.store.ParkedInputs;
import io.highwater.saga.store.SagaStore;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.SharedRoutes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Clock;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Runs the application's [SagaDefinition] beans. It uses the application's data source, transaction manager, `Clock`
/// and `JsonMapper`, and changes none of them.
@AutoConfiguration(
        after = ListenersAutoConfiguration.class,
        afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnBean(Subscriptions.class)
@EnableConfigurationProperties(SagaSettings.class)
public final class SagaAutoConfiguration {
    private final SagaSettings settings;
    private final String group;
    private final Clock clock;
    private final TransactionTemplate transactions;

    SagaAutoConfiguration(
            SagaSettings settings,
            Environment environment,
            ObjectProvider<Clock> clock,
            PlatformTransactionManager transactionManager) {
        this.transactions = new TransactionTemplate(transactionManager);
        this.transactions.setName(TransactionHeartbeat.LIBRARY_TRANSACTION);
        this.settings = settings;
        this.group = settings.groupOf(environment.getProperty("spring.application.name", "application"));
        this.clock = clock.getIfUnique(Clock::systemUTC);
    }

    @Bean
    static Schema highwaterSagaSchema() {
        return SagaStore.SCHEMA;
    }

    /// @param migrated is there when the tables are
    @Bean
    SagaStore highwaterSagaStore(DataSource dataSource, Tables tables, Schemas migrated) {
        return new SagaStore(dataSource, tables);
    }

    /// @param migrated is there when the tables are
    @Bean
    SagaViews highwaterSagaViews(DataSource dataSource, Tables tables, Schemas migrated) {
        return new SagaViews(dataSource, tables);
    }

    @Bean
    ParkedInputs highwaterSagaParkedInputs(DataSource dataSource, Tables tables, SagaStore store) {
        return new ParkedInputs(dataSource, tables, store);
    }

    @Bean
    Definitions highwaterSagaDefinitions(ObjectProvider<SagaDefinition<?>> beans, ObjectProvider<JsonMapper> json) {
        return new Definitions(
                beans.stream().toList(), new SagaJson(json.getIfUnique(JsonMapper::shared), settings.strictData()));
    }

    /// Before anything listens. With `highwater.schema.mode=none`, a start does not touch the database.
    @Bean
    SmartInitializingSingleton highwaterStrandedSagas(
            Definitions definitions, SagaViews views, ForeignRoutes foreign, SchemaSettings schema) {
        return () -> {
            if (schema.mode() != SchemaSettings.Mode.NONE) {
                new StrandedSagas(definitions, views).check(settings.allowStranded());
                foreign.refresh();
            }
        };
    }

    @Bean
    SagaOutlet highwaterSagaOutlet(
            SagaStore store,
            Outbox outbox,
            ApplicationEventPublisher application,
            DataSource dataSource,
            ObjectProvider<SagaOutlet.Counter> counter) {
        return new SagaOutlet(
                store,
                outbox,
                application,
                new CommitCheck(JdbcClient.create(dataSource)),
                counter.getIfUnique(() -> SagaOutlet.Counter.NONE),
                new SagaLog(settings.logBusinessKey()));
    }

    @Bean
    SagaTrace highwaterSagaTrace(ObjectProvider<TraceContext> traces, ObjectProvider<SagaTrace.Spans> spans) {
        return new SagaTrace(
                traces.getIfUnique(() -> TraceContext.NONE),
                spans.getIfUnique(() -> SagaTrace.Spans.NONE),
                settings.businessKeyName());
    }

    @Bean
    Turns highwaterSagaTurns(Definitions definitions, SagaStore store, SagaOutlet outlet, LocalQueue localQueue) {
        return new Turns(definitions, store, outlet, localQueue::add, clock);
    }

    @Bean
    FailedTurns highwaterSagaFailedTurns(SagaStore store, Turns turns) {
        return new FailedTurns(store, turns, transactions, clock);
    }

    @Bean
    Mailbox highwaterSagaMailbox(
            SagaStore store,
            ParkedInputs parked,
            Turns turns,
            FailedTurns failures,
            Definitions definitions,
            PayloadReader payloads) {
        return new Mailbox(store, parked, turns, failures, definitions, payloads, clock);
    }

    @Bean
    Sagas highwaterSagas(
            Definitions definitions, Mailbox mailbox, Turns turns, SagaTrace trace, TransactionGuard guard) {
        return new Sagas(definitions, mailbox, turns, trace, transactions, guard);
    }

    @Bean
    SagaRecovery highwaterSagaRecovery(Definitions definitions, SagaStore store, Turns turns, PayloadReader payloads) {
        return new SagaRecovery(definitions, store, turns, payloads, transactions);
    }

    @Bean
    Router highwaterSagaRouter(Definitions definitions, Sagas sagas, Mailbox mailbox) {
        return new Router(definitions, sagas, mailbox, clock);
    }

    @Bean
    ForeignRoutes highwaterSagaForeignRoutes(
            Definitions definitions, SagaStore store, DataSource dataSource, Tables tables) {
        return new ForeignRoutes(
                definitions.vocabulary(), new SharedRoutes(dataSource, tables), store, transactions, clock);
    }

    @Bean
    @ConditionalOnBean(SagaDefinition.class)
    SagaReceiver highwaterSagaReceiver(
            Definitions definitions, Router router, ForeignRoutes foreign, Mailbox mailbox, Inbox inbox) {
        return new SagaReceiver(group, definitions.vocabulary(), router, foreign, mailbox, inbox);
    }

    @Bean
    LocalQueue highwaterSagaLocalQueue(ObjectProvider<LocalSteps> localSteps) {
        return new LocalQueue((sagaId, code) -> localSteps.getObject().run(sagaId, code), settings.localThreads());
    }

    @Bean
    LocalSteps highwaterSagaLocalSteps(
            SagaStore store,
            Mailbox mailbox,
            Turns turns,
            SagaTrace trace,
            FailedTurns failures,
            DataSource dataSource) {
        return new LocalSteps(store, mailbox, turns, trace, transactions, failures, dataSource);
    }

    @Bean
    LocalWatchdog highwaterSagaLocalWatchdog(LocalSteps steps, LocalQueue queue) {
        return new LocalWatchdog(steps, queue);
    }

    @Bean
    Repeated highwaterSagaLocalTimeouts(LocalWatchdog watchdog, Definitions definitions) {
        return new Repeated(
                "saga-local-timeouts", LocalWatchdog.INTERVAL, watchdog::abortOverdue, definitions.hasLocalSteps());
    }

    @Bean
    Repeated highwaterSagaLocalFailures(LocalWatchdog watchdog, Definitions definitions) {
        return new Repeated(
                "saga-local-failures", LocalWatchdog.INTERVAL, watchdog::noteFailures, definitions.hasLocalSteps());
    }

    @Bean
    WakeUps highwaterSagaWakeUps(SagaStore store, Mailbox mailbox, Turns turns, FailedTurns failures, SagaTrace trace) {
        return new WakeUps(store, mailbox, turns, failures, trace, transactions, clock);
    }

    @Bean
    Redelivery highwaterSagaRedelivery(
            SagaStore store,
            ParkedInputs parked,
            Definitions definitions,
            Mailbox mailbox,
            Router router,
            SagaTrace trace) {
        return new Redelivery(store, parked, definitions, mailbox, router, trace, transactions, settings.keepEarly());
    }

    @Bean
    DueSagas highwaterDueSagas(
            SagaStore store,
            Definitions definitions,
            Redelivery redelivery,
            WakeUps wakeUps,
            FailedTurns failures,
            LocalWatchdog locals,
            Subscriptions subscriptions,
            GroupProgress progress) {
        var listening = new ListeningGroup(group, definitions.vocabulary().topics(), subscriptions, progress);
        var watermark = new Watermark(listening, settings, System::nanoTime);
        return new DueSagas(store, definitions.versions(), redelivery, wakeUps, failures, locals, watermark, clock);
    }

    @Bean
    Repeated highwaterSagaRouteWatch(ForeignRoutes foreign) {
        return new Repeated("saga-routes", settings.scanInterval(), foreign::refresh);
    }

    @Bean
    Repeated highwaterSagaDeadlines(DueSagas dueSagas) {
        return new Repeated("saga-deadlines", settings.scanInterval(), dueSagas::scanOnceHeard);
    }

    @Bean
    Expiry highwaterSagaExpiry(SagaStore store) {
        return new Expiry("sagas", settings.keep(), clock, store::deleteEndedBefore);
    }

    /// For applications with a `MeterRegistry`. The listeners bring its class.
    @Bean
    @ConditionalOnSingleCandidate(MeterRegistry.class)
    SagaMetrics highwaterSagaMetrics(SagaViews views, MeterRegistry meters) {
        return new SagaMetrics(views, meters, clock);
    }

    @Bean
    @ConditionalOnSingleCandidate(MeterRegistry.class)
    Repeated highwaterSagaGauges(SagaMetrics metrics, DueSagas dueSagas) {
        metrics.watch(dueSagas);
        return new Repeated("saga-gauges", settings.metricsInterval(), metrics::refresh);
    }

    /// For applications with Actuator.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class Health {
        @Bean
        DueSagasHealth deadlinesHealthIndicator(DueSagas dueSagas, SagaSettings settings, ObjectProvider<Clock> clock) {
            return new DueSagasHealth(dueSagas, settings.scanInterval(), clock.getIfUnique(Clock::systemUTC));
        }
    }

    /// For applications with Micrometer Tracing.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Tracer.class)
    static final class Tracing {
        @Bean
        SagaTrace.Spans highwaterSagaSpans(ObjectProvider<Tracer> tracers, ObjectProvider<Propagator> propagators) {
            var tracer = tracers.getIfUnique();
            var propagator = propagators.getIfUnique();
            if (tracer == null || propagator == null) {
                return SagaTrace.Spans.NONE;
            }
            return (traceparent, name, work) -> {
                var span = propagator
                        .extract(Map.of("traceparent", traceparent), (carrier, key) -> carrier.get(key))
                        .name(name)
                        .start();
                try (var scope = tracer.withSpan(span)) {
                    work.run();
                } finally {
                    span.end();
                }
            };
        }
    }
}
