package io.highwater.saga;

import io.highwater.outbox.CommitCheck;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.TraceContext;
import io.highwater.outbox.consume.Backlog;
import io.highwater.outbox.consume.ListenersAutoConfiguration;
import io.highwater.outbox.consume.Subscriptions;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.schema.Schema;
import io.highwater.outbox.schema.SchemaSettings;
import io.highwater.outbox.schema.Schemas;
import io.highwater.outbox.schema.Tables;
import io.highwater.outbox.transaction.TransactionGuard;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.store.SagaStore;
import io.highwater.saga.store.SagaViews;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Clock;
import java.util.Map;
import java.util.function.BooleanSupplier;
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

    SagaAutoConfiguration(SagaSettings settings, Environment environment, ObjectProvider<Clock> clock) {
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
    Definitions highwaterSagaDefinitions(ObjectProvider<SagaDefinition<?>> beans, ObjectProvider<JsonMapper> json) {
        return new Definitions(beans.stream().toList(), json.getIfUnique(JsonMapper::shared));
    }

    /// Before anything listens. With `highwater.schema.mode=none`, a start does not touch the database.
    @Bean
    SmartInitializingSingleton highwaterStrandedSagas(Definitions definitions, SagaViews views, SchemaSettings schema) {
        return () -> {
            if (schema.mode() != SchemaSettings.Mode.NONE) {
                new StrandedSagas(definitions, views).check(settings.allowStranded());
            }
        };
    }

    @Bean
    Sagas highwaterSagas(
            Definitions definitions,
            SagaStore store,
            Outbox outbox,
            ApplicationEventPublisher application,
            DataSource dataSource,
            PlatformTransactionManager transactions,
            TransactionGuard guard,
            ObjectProvider<SagaOutlet.Counter> counter,
            ObjectProvider<TraceContext> traces,
            ObjectProvider<SagaTrace.Spans> spans) {
        var outlet = new SagaOutlet(
                store,
                outbox,
                application,
                new CommitCheck(JdbcClient.create(dataSource)),
                counter.getIfUnique(() -> SagaOutlet.Counter.NONE),
                new SagaLog(settings.logBusinessKey()));
        var trace = new SagaTrace(
                traces.getIfUnique(() -> TraceContext.NONE),
                spans.getIfUnique(() -> SagaTrace.Spans.NONE),
                settings.businessKeyName());
        return new Sagas(definitions, store, outlet, trace, new TransactionTemplate(transactions), guard, clock);
    }

    @Bean
    @ConditionalOnBean(SagaDefinition.class)
    SagaReceiver highwaterSagaReceiver(Definitions definitions, Sagas sagas, SagaStore store) {
        return new SagaReceiver(group, definitions, sagas, store, clock);
    }

    @Bean
    DueSagas highwaterDueSagas(
            SagaStore store,
            Sagas sagas,
            PlatformTransactionManager transactions,
            Subscriptions subscriptions,
            Backlog backlog) {
        BooleanSupplier hasListened = () -> subscriptions
                .listeningSince(group)
                .filter(since -> !clock.instant().isBefore(since.plus(settings.grace())))
                .isPresent();
        return new DueSagas(store, sagas, new TransactionTemplate(transactions), clock, hasListened, backlog);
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
    Repeated highwaterSagaGauges(SagaMetrics metrics) {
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
