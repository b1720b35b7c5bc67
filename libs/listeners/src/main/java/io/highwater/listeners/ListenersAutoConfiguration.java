package io.highwater.listeners;

import io.highwater.kafka.internal.ClusterProbe;
import io.highwater.listeners.internal.client.BootKafkaSettings;
import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.decode.MappedRecordDecoders;
import io.highwater.listeners.internal.decode.PositionIds;
import io.highwater.listeners.internal.endpoint.ContainerBeans;
import io.highwater.listeners.internal.handle.HandlerContext;
import io.highwater.listeners.internal.handle.MessageMdc;
import io.highwater.listeners.internal.handle.OutageProbe;
import io.highwater.listeners.internal.handle.Participant;
import io.highwater.listeners.internal.handle.SagaCommands;
import io.highwater.listeners.internal.handle.SkippedRecordMetrics;
import io.highwater.listeners.internal.handle.TenantScope;
import io.highwater.listeners.internal.lifecycle.HandlerWatchdog;
import io.highwater.listeners.internal.lifecycle.Subscriptions;
import io.highwater.listeners.internal.poll.ActiveConsumers;
import io.highwater.listeners.internal.poll.QueueingConsumerFactory;
import io.highwater.listeners.internal.position.GroupProgress;
import io.highwater.listeners.internal.position.LostRecordsReporter;
import io.highwater.listeners.internal.position.PositionTable;
import io.highwater.listeners.internal.position.PositionTracker;
import io.highwater.listeners.internal.position.StallMonitor;
import io.highwater.listeners.internal.readmodel.Declarations;
import io.highwater.listeners.internal.readmodel.ReadModelManager;
import io.highwater.listeners.internal.redrive.DeadLetterCleanup;
import io.highwater.listeners.internal.redrive.Redrives;
import io.highwater.listeners.internal.retry.DeliveryFailures;
import io.highwater.listeners.internal.topic.AclCheck;
import io.highwater.listeners.internal.topic.DeadLetterRetention;
import io.highwater.listeners.internal.topic.RequiredTopics;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.listeners.internal.transaction.HandlerTransactionResolver;
import io.highwater.listeners.internal.transaction.ListenerTransactions;
import io.highwater.listeners.internal.transaction.RollbackCauseListener;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.OutageLog;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.outbox.consume.Receiver;
import io.highwater.outbox.consume.TopicSettings;
import io.highwater.outbox.housekeeping.Expiry;
import io.highwater.outbox.internal.housekeeping.HousekeepingSettings;
import io.highwater.outbox.internal.message.MessageTypeOwners;
import io.highwater.outbox.internal.message.PayloadReader;
import io.highwater.outbox.internal.schema.Schema;
import io.highwater.outbox.internal.schema.Schemas;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.internal.tenant.DatabaseSetup;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.testing.SchemaSetup;
import io.highwater.outbox.internal.transaction.TransactionGuard;
import io.highwater.outbox.schema.SetupException;
import io.highwater.outbox.tenant.Tenants;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.observation.ObservationRegistry;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.transaction.KafkaAwareTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.interceptor.MethodRollbackEvent;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/// Auto-configuration for typed listeners. They have their own container factory and Kafka clients,
/// which are hidden from Spring Boot's configuration of the application's own.
@AutoConfiguration(after = {JdbcOutboxAutoConfiguration.class, KafkaAutoConfiguration.class})
@ConditionalOnBean({Schemas.class, KafkaProperties.class})
@EnableConfigurationProperties({ListenerSettings.class, TopicSettings.class})
@Import({ContainerBeans.class, DeadLettersConfiguration.class, ReadModelsConfiguration.class})
public final class ListenersAutoConfiguration {
    ListenersAutoConfiguration() {}

    /// Has the infrastructure role, because Spring warns about any other bean that a post-processor requests.
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static TypedListenerDetector highwaterListenerDetector(ConfigurableListableBeanFactory beans) {
        return new TypedListenerDetector(beans);
    }

    @Bean
    @ConditionalOnBean(Tenants.class)
    static UntypedTenantAdvice highwaterUntypedTenantAdvice(ObjectProvider<Tenancy> tenancy) {
        return new UntypedTenantAdvice(tenancy);
    }

    @Bean(name = RoutingContainerFactory.NAME, defaultCandidate = false)
    RoutingContainerFactory highwaterRoutingContainerFactory(ConfigurableListableBeanFactory beans) {
        return new RoutingContainerFactory(beans);
    }

    @Bean
    Schema highwaterInboxSchema() {
        return Inbox.SCHEMA;
    }

    @Bean
    Inbox highwaterInbox(DataSource dataSource, Tables tables) {
        return new Inbox(JdbcClient.create(dataSource), tables);
    }

    @Bean
    Expiry highwaterInboxExpiry(
            Inbox inbox,
            HousekeepingSettings settings,
            DeadLetterCleanup deadLetters,
            PositionTracker positions,
            ObjectProvider<Clock> clock) {
        var expiry = inbox.expiry(settings.inboxRetention(), clock.getIfUnique(Clock::systemUTC));
        return new Expiry(expiry.rows(), expiry.keep(), expiry.clock(), (before, limit) -> {
            positions.flush(); // A row is deleted only once a saved position stands for it.
            return deadLetters.mayForgetIds() ? expiry.portion().delete(before, limit) : 0;
        });
    }

    @Bean
    PayloadReader highwaterPayloadReader(ObjectProvider<JsonMapper> json, MessageTypeOwners types) {
        return new PayloadReader(json.getIfUnique(JsonMapper::shared), types);
    }

    /// Copies the settings of the application's client factories, or uses `spring.kafka.*` if there are several.
    @Bean
    KafkaClients highwaterKafkaClients(
            ObjectProvider<ConsumerFactory<?, ?>> consumerFactories,
            ObjectProvider<ProducerFactory<?, ?>> producerFactories,
            KafkaProperties properties,
            KafkaConnectionDetails connection,
            ListenerSettings listener) {
        var consumers = consumerFactories.getIfUnique();
        var producers = producerFactories.getIfUnique();
        var clients = new KafkaClients(
                consumers == null
                        ? BootKafkaSettings.consumer(properties, connection)
                        : consumers.getConfigurationProperties(),
                producers == null
                        ? BootKafkaSettings.producer(properties, connection)
                        : producers.getConfigurationProperties(),
                listener.negotiateProtocol());
        consumerFactories.ifUnique(clients::watchLike);
        return clients;
    }

    @Bean
    GroupProgress highwaterGroupProgress(KafkaClients clients) {
        return new GroupProgress(clients.admin());
    }

    @Bean
    HandlerTimeout highwaterHandlerTimeout(ListenerSettings settings) {
        return new HandlerTimeout(settings.handlerTimeout(), System::nanoTime);
    }

    @Bean
    @Lazy(false)
    HandlerWatchdog highwaterHandlerWatchdog(HandlerTimeout timeout, ApplicationEventPublisher application) {
        return new HandlerWatchdog(timeout, application);
    }

    @Bean
    LostRecordsReporter highwaterLostRecords(ObjectProvider<MeterRegistry> registries) {
        return new LostRecordsReporter(registries.getIfUnique(() -> Metrics.globalRegistry), Clock.systemUTC());
    }

    @Bean
    PositionTracker highwaterPositionTracker(
            DataSource dataSource, Tables tables, Tenancy tenancy, LostRecordsReporter losses) {
        return new PositionTracker(new PositionTable(dataSource, tables, tenancy), losses, Clock.systemUTC());
    }

    @Bean
    QueueingConsumerFactory.Context highwaterConsumerContext(
            PositionTracker positions,
            LostRecordsReporter losses,
            HandlerTimeout timeout,
            HandlerContext handlers,
            ReadModelManager readModels,
            DeliveryFailures failures,
            KafkaClients clients,
            ListenerSettings settings,
            ObjectProvider<MeterRegistry> registries) {
        var deadLetters = clients.deadLetters();
        return new QueueingConsumerFactory.Context(
                positions,
                new StallMonitor(losses, System::nanoTime),
                new ActiveConsumers(registries.getIfUnique(() -> Metrics.globalRegistry)),
                timeout,
                (group, listener) -> failures.reporter(deadLetters, handlers.outages(), group, listener),
                settings.retryBuffer().toBytes(),
                readModels);
    }

    @Bean
    HandlerContext highwaterHandlerContext(
            Inbox inbox,
            DataSource dataSource,
            KafkaClients clients,
            HandlerTimeout timeout,
            PlatformTransactionManager transactionManager,
            TransactionGuard guard,
            Tenancy tenancy,
            ConfigurableListableBeanFactory beans,
            ObjectProvider<ObservationRegistry> observations,
            ObjectProvider<MeterRegistry> registries,
            ObjectProvider<Participant> participant,
            ListenerSettings settings,
            Environment environment) {
        if (transactionManager instanceof KafkaAwareTransactionManager) {
            throw new SetupException(
                    "Typed listeners need the transaction manager of the database, but the primary one is Kafka's:"
                            + " mark the database's as @Primary.");
        }
        var transactions = new ListenerTransactions(transactionManager, dataSource, guard, timeout);
        var tenants = new TenantScope(tenancy);
        return new HandlerContext(
                inbox,
                transactions,
                new HandlerTransactionResolver(transactionManager, beans),
                new OutageProbe(transactions, inbox, new ClusterProbe(clients.cluster(), clients.admin()), tenancy),
                // The URL's query parameters may contain a password.
                new OutageLog(environment.getProperty("spring.datasource.url", "the database")
                        .split("\\?")[0]),
                settings.waitForOtherServers(),
                observations.getIfUnique(() -> ObservationRegistry.NOOP),
                new MessageMdc(settings.logFields(), settings.correlationLogKey()),
                new SkippedRecordMetrics(registries.getIfUnique(() -> Metrics.globalRegistry)),
                new SagaCommands(
                        inbox, SingletonSupplier.of(() -> participant.getIfAvailable(() -> Participant.NONE)), tenants),
                tenants);
    }

    @Bean
    MappedRecordDecoders highwaterMappedRecordDecoders(
            PayloadReader payloads,
            ListenerSettings settings,
            HandlerTimeout timeout,
            ConfigurableListableBeanFactory beans) {
        return new MappedRecordDecoders(payloads, settings.retryPolicies(), timeout, beans);
    }

    @Bean
    PositionIds highwaterPositionIds(MappedRecordDecoders decoders, KafkaClients clients) {
        return decoders.positionIds(clients.admin());
    }

    /// The bean is no default candidate, so that injection by type still finds the application's own factory.
    @Bean(name = MessageListenerContainerFactory.NAME, defaultCandidate = false)
    MessageListenerContainerFactory highwaterListenerContainerFactory(
            HandlerContext handlers,
            QueueingConsumerFactory.Context consumers,
            PayloadReader payloads,
            KafkaClients clients,
            ListenerSettings settings,
            KafkaProperties properties) {
        var factory = new MessageListenerContainerFactory(handlers, consumers, payloads, settings);
        factory.setConsumerFactory(clients.consumers());
        Optional.ofNullable(properties.getListener().getIdleEventInterval()).ifPresent(factory::setIdleEventInterval);
        factory.setAutoStartup(properties.getListener().isAutoStartup());
        return factory;
    }

    /// Creates the receivers' containers once all beans exist, because a receiver may depend on [Subscriptions].
    @Bean
    SmartInitializingSingleton highwaterReceivers(
            ObjectProvider<Receiver> receivers,
            @Qualifier(MessageListenerContainerFactory.NAME) MessageListenerContainerFactory factory) {
        return () -> receivers
                .orderedStream()
                .filter(receiver -> !receiver.topics().isEmpty())
                .forEach(factory::createContainer);
    }

    @Bean
    StartCheck highwaterListenerCheck(
            @Qualifier(MessageListenerContainerFactory.NAME) MessageListenerContainerFactory factory,
            ObjectProvider<AbstractKafkaListenerContainerFactory<?, ?, ?>> factories,
            ObjectProvider<KafkaListenerEndpointRegistry> registries,
            HandlerContext context,
            SchemaSetup schema,
            ListenerSettings settings,
            ContainerBeans shared,
            Declarations readModels,
            ConfigurableListableBeanFactory beans,
            DataSource dataSource,
            ObjectProvider<DataSourcePoolMetadataProvider> pools,
            Environment environment) {
        return new StartCheck(() -> {
            if (settings.containerBeans() && factory.hasTypedMethods()) {
                new ContainerBeansCheck(shared, environment).run();
            }
            Supplier<Stream<MessageListenerContainer>> annotated =
                    () -> registries.stream().flatMap(registry -> registry.getListenerContainers().stream());
            var groups = new SharedGroupCheck(factory, factories.stream(), annotated);
            factory.typedContainers().forEach(groups::check);
            factory.setLateCheck(groups::checkLate);
            readModels.requireListeners(
                    Stream.of(beans.getSingletonNames()).flatMap(name -> Stream.ofNullable(beans.getSingleton(name))));
            new OverridesCheck(settings.retryPolicies(), environment).run(factory.typedContainers());
            var pool = new CompositeDataSourcePoolMetadataProvider(
                            pools.orderedStream().toList())
                    .getDataSourcePoolMetadata(dataSource);
            new ConcurrentKeysCheck(settings, factory.typedContainers(), Optional.ofNullable(pool))
                    .run(annotated.get());
            if (schema.usesDatabase() && !context.tenants().tenancy().hasTenants()) {
                checkManagers(factory, context);
            }
        });
    }

    @Bean
    DatabaseSetup highwaterTransactionManagerCheck(
            @Qualifier(MessageListenerContainerFactory.NAME) MessageListenerContainerFactory factory,
            HandlerContext context) {
        return () -> checkManagers(factory, context);
    }

    private static void checkManagers(MessageListenerContainerFactory factory, HandlerContext context) {
        if (!factory.typedContainers().isEmpty()) {
            context.transactions().checkManager();
            context.resolver().checkManagers(context.transactions());
        }
    }

    @Bean
    Subscriptions highwaterSubscriptions(
            @Qualifier(MessageListenerContainerFactory.NAME) MessageListenerContainerFactory factory,
            KafkaClients clients,
            ObjectProvider<NewTopic> declared,
            TopicSettings topics,
            DeadLetterRetention retention,
            QueueingConsumerFactory.Context consumers,
            ListenerSettings settings,
            ObjectProvider<MeterRegistry> registries,
            ObjectProvider<Clock> clock) {
        var meters = registries.getIfUnique(() -> Metrics.globalRegistry);
        var outages = new OutageLog("the broker at " + clients.cluster());
        Supplier<TopicProvisioner> needed = () -> {
            var acls = AclCheck.of(factory.waitingForTopics());
            var wanted = declared.orderedStream()
                    .filter(topic ->
                            settings.createDeclaredTopics() || acls.usedTopics().contains(topic.name()));
            var all = RequiredTopics.of(acls, wanted, topics::topic);
            return new TopicProvisioner(clients.cluster(), clients.admin(), all, retention, acls, outages, meters);
        };
        var subscriptions = new Subscriptions(
                needed,
                settings.topicCheckInterval(),
                factory::waitingForTopics,
                factory::typedContainers,
                consumers.timeout(),
                consumers.stalls(),
                outages,
                clock.getIfUnique(Clock::systemUTC));
        Gauge.builder(
                        "highwater.consumer.stopped",
                        () -> subscriptions.stopped().size())
                .register(meters);
        return subscriptions;
    }

    /// Spring publishes the event from version 7.0.3 on.
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MethodRollbackEvent.class)
    static final class RollbackCauseConfiguration {
        private RollbackCauseConfiguration() {}

        @Bean
        static RollbackCauseListener highwaterRollbackCauseListener(ApplicationEventPublisher application) {
            return new RollbackCauseListener(application);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class HealthConfiguration {
        @Bean
        ListenersHealthIndicator listenersHealthIndicator(
                Subscriptions subscriptions,
                QueueingConsumerFactory.Context consumers,
                DeadLetterRetention retention,
                Redrives redrives,
                DeadLetterCleanup cleanup) {
            return new ListenersHealthIndicator(subscriptions, consumers, retention, redrives, cleanup);
        }

        @Bean
        LostRecordsHealthIndicator lostRecordsHealthIndicator(LostRecordsReporter losses) {
            return new LostRecordsHealthIndicator(losses);
        }
    }
}
