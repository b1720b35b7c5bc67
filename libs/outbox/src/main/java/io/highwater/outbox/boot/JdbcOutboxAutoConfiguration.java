package io.highwater.outbox.boot;

import io.highwater.outbox.JdbcOutbox;
import io.highwater.outbox.LogText;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.OutboxSerializer;
import io.highwater.outbox.RecordingOutbox;
import io.highwater.outbox.housekeeping.CleanupJob;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.erasure.ErasureConfiguration;
import io.highwater.outbox.internal.housekeeping.Cleanup;
import io.highwater.outbox.internal.housekeeping.HousekeepingSettings;
import io.highwater.outbox.internal.housekeeping.OutboxDays;
import io.highwater.outbox.internal.housekeeping.OutboxUpkeep;
import io.highwater.outbox.internal.message.MessageTypeOwners;
import io.highwater.outbox.internal.message.PayloadWriter;
import io.highwater.outbox.internal.message.TraceContext;
import io.highwater.outbox.internal.scheduling.DeclaredSchedules;
import io.highwater.outbox.internal.scheduling.ScheduledMessageStore;
import io.highwater.outbox.internal.scheduling.ScheduledMessageTable;
import io.highwater.outbox.internal.scheduling.SchedulingConfiguration;
import io.highwater.outbox.internal.scheduling.SchedulingSettings;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.SchemaSettings;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.TableSettings;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.CurrentTenant;
import io.highwater.outbox.internal.tenant.Placement;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.internal.testing.TestContextMarker;
import io.highwater.outbox.internal.testing.TestDatabases;
import io.highwater.outbox.internal.testing.TestSlice;
import io.highwater.outbox.internal.transaction.AutoCommit;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.internal.transaction.TransactionHeartbeat;
import io.highwater.outbox.internal.transaction.TransactionWatch;
import io.highwater.outbox.schema.OutboxTable;
import io.highwater.outbox.schema.SetupException;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Auto-configures the [Outbox] on the primary data source, the tables of all libraries, and their clean-up. Payloads
/// are encoded by the application's [OutboxSerializer] beans, or by its `JsonMapper` if it has one. A Spring test on a
/// database other than PostgreSQL gets a [RecordingOutbox], and so does a test slice without the outbox table.
@AutoConfiguration(afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnBean(DataSource.class)
@EnableConfigurationProperties({
    OutboxSettings.class,
    SchedulingSettings.class,
    SchemaSettings.class,
    TableSettings.class,
    HousekeepingSettings.class
})
@Import({TenancyConfiguration.class, SchedulingConfiguration.class, ErasureConfiguration.class})
public final class JdbcOutboxAutoConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(JdbcOutboxAutoConfiguration.class);

    JdbcOutboxAutoConfiguration() {}

    @Bean
    Schema highwaterOutboxSchema() {
        return OutboxTable.SCHEMA;
    }

    @Bean
    Tables highwaterTables(TableSettings settings, CurrentTenant tenant) {
        return settings.resolve(tenant);
    }

    @Bean
    MessageTypeOwners highwaterMessageTypeOwners() {
        return new MessageTypeOwners();
    }

    @Bean
    static TransactionWatch highwaterTransactionWatch() {
        return new TransactionWatch();
    }

    @Bean
    TransactionGuard highwaterTransactionGuard(DataSource dataSource, TransactionWatch watch) {
        return new TransactionGuard(dataSource, watch);
    }

    @Bean
    SchemaSetup highwaterSchemaSetup(
            SchemaSettings settings,
            DataSource dataSource,
            ObjectProvider<TestContextMarker> test,
            ObjectProvider<TestSlice> slice) {
        var isTest = test.getIfAvailable() != null;
        return new SchemaSetup(
                settings.mode(),
                isTest && TestDatabases.isOtherThanPostgres(dataSource, settings.mode()),
                isTest && slice.getIfAvailable() != null);
    }

    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    TableSetup highwaterTableSetup(
            DataSource dataSource,
            Tables tables,
            List<Schema> declared,
            SchemaSetup setup,
            OutboxSettings outbox,
            ScheduledMessageTable scheduled,
            BeanFactory beans) {
        return new TableSetup(
                new Schemas(dataSource, tables, outbox.publication()),
                declared,
                new OutboxTable(dataSource, tables, outbox.publication()),
                scheduled,
                setup.mode(),
                outbox.relayRole(),
                beans.containsBean("flywayInitializer"));
    }

    /// Runs after Flyway, which rejects a database that has tables but no Flyway history. With tenants, [Tenancy]
    /// sets the tables up instead.
    @Bean
    @DependsOnDatabaseInitialization
    Schemas highwaterSchemas(TableSetup tables, SchemaSetup setup, CurrentTenant tenant, Placement placement) {
        var schemas = tables.schemas();
        if (!setup.usesDatabase() || tenant.hasTenants()) {
            return schemas;
        }
        try {
            tables.run();
            placement.prepare();
        } catch (SetupException | DataAccessException e) {
            if (!setup.isSlice()) {
                throw e;
            }
            LOG.warn("This test slice starts, but the application would not: {}", LogText.of(e.getMessage()));
        }
        return schemas;
    }

    @Bean
    @ConditionalOnMissingBean
    @DependsOn("highwaterSchemas")
    Outbox highwaterOutbox(
            DataSource dataSource,
            Tables tables,
            SchemaSetup setup,
            TransactionGuard guard,
            Placement placement,
            OutboxSettings settings,
            ScheduledMessageStore scheduled,
            DeclaredSchedules declared,
            Environment environment,
            MessageTypeOwners types,
            ObjectProvider<JsonMapper> json,
            ObjectProvider<OutboxSerializer> serializers,
            ObjectProvider<TraceContext> traces,
            ObjectProvider<Clock> clock) {
        var mapper = json.getIfUnique(JsonMapper::shared);
        var outbox = new JdbcOutbox(
                JdbcClient.create(dataSource),
                tables,
                scheduled,
                guard,
                placement,
                new PayloadWriter(mapper, types),
                serializers.orderedStream().toList(),
                traces.getIfUnique(() -> TraceContext.NONE),
                settings.sourceOf(environment.getProperty("spring.application.name", "application")),
                clock.getIfUnique(Clock::systemUTC));

        BooleanSupplier hasTable =
                () -> TestDatabases.hasOutboxTable(dataSource, tables, !setup.isTestWithoutPostgres());
        return setup.mayRecord() && !hasTable.getAsBoolean()
                ? RecordingOutbox.insteadOf(outbox, mapper, hasTable, declared::all)
                : outbox;
    }

    /// Registers one bean per context hierarchy, because a parent context also receives its children's events.
    @Bean
    @ConditionalOnMissingBean
    EventExternalizer highwaterEventExternalizer(ObjectProvider<Outbox> outbox, Environment environment) {
        return new EventExternalizer(outbox::getObject, environment);
    }

    @Bean
    OutboxDays highwaterOutboxDays(DataSource dataSource, Tables tables, HousekeepingSettings settings) {
        var transactions = new TransactionTemplate(new JdbcTransactionManager(dataSource));
        transactions.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
        return new OutboxDays(JdbcClient.create(dataSource), tables, transactions, settings.connectSlot());
    }

    @Bean
    @DependsOn("highwaterSchemas")
    CleanupJob highwaterCleanup(
            DataSource dataSource,
            OutboxDays days,
            SchemaSetup setup,
            Tenancy tenancy,
            HousekeepingSettings settings,
            ObjectProvider<Cleanup> cleanups,
            Map<String, Expiry> expiries,
            ObjectProvider<Clock> clock) {
        if (setup.isTestWithoutPostgres()) {
            return new CleanupJob(List.of());
        }
        var upkeep = new OutboxUpkeep(days, settings.outboxRetention(), clock.getIfUnique(Clock::systemUTC));
        var tasks = new ArrayList<Runnable>(List.of(() -> tenancy.inEachDatabase(upkeep)));
        cleanups.orderedStream().forEach(cleanup -> tasks.add(cleanup::run));
        expiries.forEach((name, expiry) -> {
            var committed = expiry.committedBy(new AutoCommit(dataSource));
            // The libraries' own cover all rows of a database, but an application's may see only one tenant's.
            tasks.add(
                    name.startsWith("highwater")
                            ? () -> tenancy.inEachDatabase(committed)
                            : () -> tenancy.asEachTenant(committed));
        });
        return new CleanupJob(tasks);
    }

    /// Configures transaction heartbeats if PostgreSQL's driver is present, which it may not be in tests.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(PGConnection.class)
    @EnableConfigurationProperties(HeartbeatSettings.class)
    static final class Heartbeats {
        @Bean
        @Lazy(false)
        TransactionHeartbeat highwaterTransactionHeartbeat(
                DataSource dataSource, TransactionWatch watch, HeartbeatSettings settings) {
            return new TransactionHeartbeat(dataSource, watch, settings.timeoutOrDefault(), settings.allTransactions());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Tracer.class)
    static final class Tracing {
        @Bean
        @ConditionalOnMissingBean
        TraceContext highwaterTraceContext(ObjectProvider<Tracer> tracers, ObjectProvider<Propagator> propagators) {
            var tracer = tracers.getIfUnique();
            var propagator = propagators.getIfUnique();
            return tracer == null || propagator == null ? TraceContext.NONE : TraceContext.of(tracer, propagator);
        }
    }
}
