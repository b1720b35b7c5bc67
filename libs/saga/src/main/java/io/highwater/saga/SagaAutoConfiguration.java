package io.highwater.saga;

import io.highwater.listeners.ListenersAutoConfiguration;
import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.listeners.internal.position.GroupProgress;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.Waiters;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.schema.Catalog;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.DatabaseSetup;
import io.highwater.outbox.internal.tenant.Placement;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.tenant.TenantDatabase;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.internal.transaction.CommitCheck;
import io.highwater.outbox.internal.transaction.RepeatedTransactions;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.internal.transaction.TransactionHeartbeat;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.internal.data.SagaJson;
import io.highwater.saga.internal.deadline.DeadlineProcessor;
import io.highwater.saga.internal.deadline.DeadlineWatermark;
import io.highwater.saga.internal.deadline.QueueMonitor;
import io.highwater.saga.internal.deadline.SagaConsumerGroup;
import io.highwater.saga.internal.element.ElementStore;
import io.highwater.saga.internal.execution.DecisionPublisher;
import io.highwater.saga.internal.execution.FailedInputs;
import io.highwater.saga.internal.execution.RollbackRecorder;
import io.highwater.saga.internal.execution.SagaExecutor;
import io.highwater.saga.internal.execution.SagaInputQueue;
import io.highwater.saga.internal.execution.SagaTracing;
import io.highwater.saga.internal.execution.SlowAnswers;
import io.highwater.saga.internal.execution.TimelineLogger;
import io.highwater.saga.internal.local.LocalStepExecutor;
import io.highwater.saga.internal.local.LocalStepQueue;
import io.highwater.saga.internal.local.LocalStepWatchdog;
import io.highwater.saga.internal.messaging.ParkedInputProcessor;
import io.highwater.saga.internal.messaging.PeerRoutes;
import io.highwater.saga.internal.messaging.ReplyBatches;
import io.highwater.saga.internal.messaging.SagaMessageListener;
import io.highwater.saga.internal.messaging.SagaMessageRouter;
import io.highwater.saga.internal.registry.SagaDefinitionRegistry;
import io.highwater.saga.internal.registry.StrandedSagaCheck;
import io.highwater.saga.internal.store.AnswerStore;
import io.highwater.saga.internal.store.EndedSagas;
import io.highwater.saga.internal.store.ParkedInputs;
import io.highwater.saga.internal.store.QueuedSagas;
import io.highwater.saga.internal.store.SagaEraser;
import io.highwater.saga.internal.store.SagaStore;
import io.highwater.saga.internal.store.SharedRoutes;
import io.highwater.saga.store.SagaViews;
import io.highwater.saga.store.StoredSaga;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Clock;
import java.util.Map;
import java.util.function.Function;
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
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Auto-configures the execution of the application's [SagaDefinition] beans. Uses the application's data source,
/// transaction manager, `Clock` and `JsonMapper`, and changes none of them.
@AutoConfiguration(
        after = ListenersAutoConfiguration.class,
        afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnBean(Subscriptions.class)
@EnableConfigurationProperties(SagaSettings.class)
public final class SagaAutoConfiguration {
    private final SagaSettings settings;
    private final String group;
    private final Clock clock;
    private final Tenancy tenancy;
    private final TransactionOperations transactions;
    private final TransactionOperations newTransactions;

    /// Whether the periodic tasks run. False in a test without PostgreSQL, where each poll would log an error.
    private final boolean polls;

    SagaAutoConfiguration(
            SagaSettings settings,
            Environment environment,
            ObjectProvider<Clock> clock,
            PlatformTransactionManager transactionManager,
            Tenancy tenancy,
            SchemaSetup schema) {
        this.tenancy = tenancy;
        this.polls = !schema.isTestWithoutPostgres();
        this.transactions = transactionsOf(transactionManager, TransactionDefinition.PROPAGATION_REQUIRED);
        this.newTransactions = transactionsOf(transactionManager, TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.settings = settings;
        this.group = settings.groupOf(environment.getProperty("spring.application.name", "application"));
        this.clock = clock.getIfUnique(Clock::systemUTC);
    }

    private static TransactionOperations transactionsOf(PlatformTransactionManager manager, int propagation) {
        var template = new TransactionTemplate(manager);
        template.setName(TransactionHeartbeat.LIBRARY_TRANSACTION);
        template.setPropagationBehavior(propagation);
        return new RepeatedTransactions(template);
    }

    @Bean
    static Schema highwaterSagaSchema(Tables tables) {
        return SagaStore.SCHEMA.forTenants(
                tables, "io/highwater/saga/schema/tenants.sql", "a unique key (business_key, tenant, type)");
    }

    /// @param migrated a dependency that ensures that the tables are created first
    @Bean
    SagaStore highwaterSagaStore(DataSource dataSource, Tables tables, Placement placement, Schemas migrated) {
        return new SagaStore(dataSource, tables, placement);
    }

    /// @param migrated a dependency that ensures that the tables are created first
    @Bean
    SagaViews highwaterSagaViews(DataSource dataSource, Tables tables, Schemas migrated) {
        return new SagaViews(dataSource, tables);
    }

    @Bean
    ParkedInputs highwaterSagaParkedInputs(DataSource dataSource, Tables tables, Schemas migrated) {
        return new ParkedInputs(dataSource, tables);
    }

    @Bean
    ElementStore highwaterSagaElements(DataSource dataSource, Tables tables, SagaDefinitionRegistry definitions) {
        return new ElementStore(dataSource, tables, definitions);
    }

    @Bean
    SagaDefinitionRegistry highwaterSagaDefinitions(
            ObjectProvider<SagaDefinition<?>> beans, ObjectProvider<JsonMapper> json, Outbox outbox) {
        return new SagaDefinitionRegistry(
                beans.stream().toList(),
                new SagaJson(json.getIfUnique(JsonMapper::shared)),
                command -> outbox.validate(DecisionPublisher.messageOf(command)));
    }

    @Bean
    StrandedSagaCheck highwaterStrandedSagaCheck(SagaDefinitionRegistry definitions, SagaViews views) {
        return new StrandedSagaCheck(definitions, views);
    }

    /// Checks for stranded sagas before the listeners start. Skipped with `highwater.schema.mode=none`.
    @Bean
    SmartInitializingSingleton highwaterStrandedSagas(
            StrandedSagaCheck stranded,
            SagaViews views,
            PeerRoutes peerRoutes,
            ElementStore elements,
            SchemaSetup schema) {
        return () -> {
            if (schema.usesDatabase() && !tenancy.hasTenants()) {
                check(stranded, views, elements);
                tenancy.databases().forEach(peerRoutes::announceIfDue);
            }
        };
    }

    @Bean
    DatabaseSetup highwaterSagaDatabaseCheck(
            StrandedSagaCheck stranded,
            SagaViews views,
            PeerRoutes peerRoutes,
            ElementStore elements,
            DataSource dataSource,
            Tables tables) {
        return () -> {
            check(stranded, views, elements);
            new Catalog(JdbcClient.create(dataSource), tables)
                    .requireTenantRows("saga_instance", "status NOT IN ('COMPLETED', 'REJECTED')");
            peerRoutes.announce();
        };
    }

    /// Under `SERIALIZABLE`, even a query can fail while other instances move the sagas that it reads.
    private void check(StrandedSagaCheck stranded, SagaViews views, ElementStore elements) {
        RepeatedTransactions.repeat(() -> stranded.check(settings.allowStranded(), () -> elements.check(views)));
    }

    @Bean
    DecisionPublisher highwaterSagaOutlet(
            Outbox outbox,
            ApplicationEventPublisher application,
            DataSource dataSource,
            ObjectProvider<DecisionPublisher.Counter> counter) {
        return new DecisionPublisher(
                outbox,
                application,
                new CommitCheck(dataSource),
                counter.getIfUnique(() -> DecisionPublisher.Counter.NONE),
                new TimelineLogger(settings.logBusinessKey()));
    }

    @Bean
    SagaTracing highwaterSagaTrace(ObjectProvider<TraceContext> traces, ObjectProvider<SagaTracing.Spans> spans) {
        return new SagaTracing(
                traces.getIfUnique(() -> TraceContext.NONE),
                spans.getIfUnique(() -> SagaTracing.Spans.NONE),
                settings.businessKeyName());
    }

    @Bean
    AnswerStore highwaterSagaAnswerStore(DataSource dataSource, Tables tables, Schemas migrated) {
        return new AnswerStore(JdbcClient.create(dataSource), tables);
    }

    @Bean
    SlowAnswers highwaterSagaSlowAnswers(AnswerStore store, SagaDefinitionRegistry definitions) {
        return new SlowAnswers(store, definitions.shortestTimeouts(), tenancy, transactions);
    }

    @Bean
    PeriodicTask highwaterSagaAnswerWriter(SlowAnswers answers) {
        return new PeriodicTask("saga-answers", SlowAnswers.INTERVAL, tenancy, answers::write, polls);
    }

    @Bean
    Expiry highwaterSagaAnswerExpiry(AnswerStore store) {
        return new Expiry("answers of participants", SlowAnswers.KEEP, clock, store::deleteBefore);
    }

    @Bean
    QueueMonitor highwaterSagaQueues(
            DataSource dataSource, Tables tables, SlowAnswers answers, SagaDefinitionRegistry definitions) {
        var queued = new QueuedSagas(JdbcClient.create(dataSource), tables);
        return new QueueMonitor(queued, answers, definitions.shortestTimeouts(), transactions);
    }

    @Bean
    SagaExecutor highwaterSagaTurns(
            SagaDefinitionRegistry definitions,
            SagaStore store,
            ElementStore elements,
            DecisionPublisher publisher,
            SlowAnswers answers,
            LocalStepQueue localQueue) {
        return new SagaExecutor(definitions, store, elements, publisher, answers, localQueue::add, clock);
    }

    @Bean
    RollbackRecorder highwaterSagaFailedTurns(SagaStore store, SagaExecutor executor) {
        return new RollbackRecorder(store, executor, transactions, tenancy.current(), clock);
    }

    @Bean
    SagaInputQueue highwaterSagaMailbox(
            SagaStore store,
            ParkedInputs parked,
            SagaExecutor executor,
            RollbackRecorder failures,
            SagaDefinitionRegistry definitions,
            PayloadReader payloads) {
        return new SagaInputQueue(store, parked, executor, failures, definitions, payloads, clock);
    }

    @Bean
    FailedInputs highwaterSagaFailedInputs(ParkedInputs parked, SagaStore store, SagaExecutor executor) {
        return new FailedInputs(parked, store, executor, transactions);
    }

    @Bean
    Waiters<EndedSagas.Awaited, StoredSaga> highwaterSagaWaiters(
            DataSource dataSource, Tables tables, Schemas migrated) {
        return new Waiters<>("saga-waiters", new EndedSagas(JdbcClient.create(dataSource), tables, tenancy)::among);
    }

    @Bean
    Sagas highwaterSagas(
            SagaDefinitionRegistry definitions,
            SagaInputQueue inputQueue,
            SagaExecutor executor,
            SagaTracing trace,
            TransactionGuard guard,
            Waiters<EndedSagas.Awaited, StoredSaga> waiters) {
        return new Sagas(definitions, inputQueue, executor, trace, transactions, guard, tenancy, waiters);
    }

    @Bean
    SagaRecovery highwaterSagaRecovery(
            SagaDefinitionRegistry definitions, SagaStore store, SagaExecutor executor, PayloadReader payloads) {
        return new SagaRecovery(definitions, store, executor, payloads, transactions);
    }

    @Bean
    SagaMessageRouter highwaterSagaRouter(
            SagaDefinitionRegistry definitions, Sagas sagas, SagaInputQueue inputQueue, SagaExecutor executor) {
        return new SagaMessageRouter(definitions, sagas, inputQueue, executor, newTransactions);
    }

    @Bean
    PeerRoutes highwaterSagaForeignRoutes(
            SagaDefinitionRegistry definitions, DataSource dataSource, Tables tables, Schemas migrated) {
        return new PeerRoutes(
                definitions.messageTypes(),
                new SharedRoutes(dataSource, tables),
                transactions,
                tenancy,
                clock,
                settings.scanInterval());
    }

    @Bean
    @ConditionalOnBean(SagaDefinition.class)
    SagaMessageListener highwaterSagaReceiver(
            SagaDefinitionRegistry definitions,
            SagaMessageRouter router,
            PeerRoutes peerRoutes,
            SagaInputQueue inputQueue,
            SagaStore store,
            SagaExecutor executor,
            Inbox inbox) {
        var batches = new ReplyBatches(definitions, store, executor, peerRoutes);
        return new SagaMessageListener(
                group, definitions.messageTypes(), router, batches, peerRoutes, inputQueue, inbox);
    }

    @Bean
    LocalStepQueue highwaterSagaLocalQueue(ObjectProvider<LocalStepExecutor> localSteps) {
        return new LocalStepQueue(
                (sagaId, code) -> localSteps.getObject().run(sagaId, code), settings.localThreads(), tenancy);
    }

    @Bean
    LocalStepExecutor highwaterSagaLocalSteps(
            SagaStore store,
            SagaInputQueue inputQueue,
            SagaExecutor executor,
            SagaTracing trace,
            RollbackRecorder failures,
            DataSource dataSource) {
        return new LocalStepExecutor(
                store, inputQueue, executor, trace, transactions, failures, tenancy.current(), dataSource);
    }

    @Bean
    LocalStepWatchdog highwaterSagaLocalWatchdog(LocalStepExecutor steps, LocalStepQueue queue) {
        return new LocalStepWatchdog(steps, queue, tenancy);
    }

    @Bean
    PeriodicTask highwaterSagaLocalTimeouts(LocalStepWatchdog watchdog, SagaDefinitionRegistry definitions) {
        return new PeriodicTask(
                "saga-local-timeouts", LocalStepWatchdog.INTERVAL, watchdog::abortOverdue, definitions.hasLocalSteps());
    }

    @Bean
    PeriodicTask highwaterSagaLocalFailures(LocalStepWatchdog watchdog, SagaDefinitionRegistry definitions) {
        return new PeriodicTask(
                "saga-local-failures", LocalStepWatchdog.INTERVAL, watchdog::noteFailures, definitions.hasLocalSteps());
    }

    @Bean
    DeadlineProcessor highwaterSagaWakeUps(
            SagaStore store,
            SagaInputQueue inputQueue,
            SagaExecutor executor,
            QueueMonitor queues,
            RollbackRecorder failures,
            SagaTracing trace) {
        return new DeadlineProcessor(store, inputQueue, executor, queues, failures, trace, transactions, clock);
    }

    @Bean
    ParkedInputProcessor highwaterSagaRedelivery(
            SagaStore store,
            ParkedInputs parked,
            SagaDefinitionRegistry definitions,
            SagaInputQueue inputQueue,
            SagaMessageRouter router,
            SagaTracing trace) {
        return new ParkedInputProcessor(
                store, parked, definitions, inputQueue, router, trace, transactions, settings.keepEarly());
    }

    @Bean
    DueSagas highwaterDueSagas(
            SagaStore store,
            SagaDefinitionRegistry definitions,
            ParkedInputProcessor redelivery,
            DeadlineProcessor deadlines,
            QueueMonitor queues,
            RollbackRecorder failures,
            LocalStepWatchdog locals,
            Subscriptions subscriptions,
            GroupProgress progress) {
        var topics = definitions.messageTypes().topics();
        Function<TenantDatabase, DeadlineWatermark> watermarks = database -> new DeadlineWatermark(
                new SagaConsumerGroup(group, topics, subscriptions, progress, database), settings, System::nanoTime);
        return new DueSagas(
                store,
                definitions.versions(),
                redelivery,
                deadlines,
                queues,
                failures,
                locals,
                tenancy,
                watermarks,
                clock);
    }

    @Bean
    PeriodicTask highwaterSagaRouteWatch(PeerRoutes peerRoutes) {
        return new PeriodicTask("saga-routes", settings.scanInterval(), tenancy, peerRoutes::announceIfDue, polls);
    }

    @Bean
    PeriodicTask highwaterSagaDeadlines(DueSagas dueSagas) {
        return new PeriodicTask("saga-deadlines", settings.scanInterval(), tenancy, dueSagas::scanOnceHeard, polls);
    }

    @Bean
    @Order(Eraser.FIRST)
    Eraser highwaterSagaEraser(DataSource dataSource, Tables tables, ApplicationEventPublisher events) {
        return new SagaEraser(JdbcClient.create(dataSource), tables, transactions, events);
    }

    @Bean
    Expiry highwaterSagaExpiry(SagaStore store) {
        return new Expiry("sagas", settings.keep(), clock, store::deleteEndedBefore);
    }

    /// Needs no `@ConditionalOnClass`, because the listeners library depends on Micrometer.
    @Bean
    @ConditionalOnSingleCandidate(MeterRegistry.class)
    SagaMetrics highwaterSagaMetrics(SagaViews views, MeterRegistry meters) {
        return new SagaMetrics(views, meters, tenancy, clock);
    }

    @Bean
    @ConditionalOnSingleCandidate(MeterRegistry.class)
    PeriodicTask highwaterSagaGauges(SagaMetrics metrics, DueSagas dueSagas) {
        metrics.watch(dueSagas);
        return new PeriodicTask("saga-gauges", settings.metricsInterval(), tenancy, metrics::refresh, polls);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class Health {
        @Bean
        DeadlinesHealthIndicator deadlinesHealthIndicator(
                DueSagas dueSagas, SagaSettings settings, ObjectProvider<Clock> clock, Environment environment) {
            String endpoints = environment.getProperty("highwater.saga.endpoints.enabled", Boolean.class, false)
                    ? environment.getProperty("highwater.saga.endpoints.path", "/sagas")
                    : "disabled";
            return new DeadlinesHealthIndicator(
                    dueSagas, settings.scanInterval(), clock.getIfUnique(Clock::systemUTC), endpoints);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Tracer.class)
    static final class Tracing {
        @Bean
        SagaTracing.Spans highwaterSagaSpans(ObjectProvider<Tracer> tracers, ObjectProvider<Propagator> propagators) {
            var tracer = tracers.getIfUnique();
            var propagator = propagators.getIfUnique();
            if (tracer == null || propagator == null) {
                return SagaTracing.Spans.NONE;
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
