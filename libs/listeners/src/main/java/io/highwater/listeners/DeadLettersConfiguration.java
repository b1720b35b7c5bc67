package io.highwater.listeners;

import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.erasure.DeadLetterEraser;
import io.highwater.listeners.internal.handle.TenantScope;
import io.highwater.listeners.internal.poll.QueueingConsumerFactory;
import io.highwater.listeners.internal.redrive.DeadLetterCleanup;
import io.highwater.listeners.internal.redrive.LocalListeners;
import io.highwater.listeners.internal.redrive.Redrives;
import io.highwater.listeners.internal.retry.DeliveryFailures;
import io.highwater.listeners.internal.retry.ResentCommands;
import io.highwater.listeners.internal.topic.DeadLetterRetention;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.consume.TopicSettings;
import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.tenant.Tenancy;
import io.highwater.outbox.internal.transaction.AutoCommit;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.time.InstantSource;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.util.function.SingletonSupplier;

/// The beans that write, keep, redrive and purge the dead letters of an application's listeners.
@Configuration(proxyBeanMethods = false)
final class DeadLettersConfiguration {

    DeadLettersConfiguration() {}

    @Bean
    DeadLetterRetention highwaterDeadLetterRetention(KafkaClients clients, TopicSettings topics) {
        return new DeadLetterRetention(clients.admin(), topics::topic);
    }

    @Bean
    ResentCommands highwaterResentCommands(KafkaClients clients) {
        return new ResentCommands(clients.admin());
    }

    @Bean
    DeliveryFailures highwaterDeliveryFailures(
            ListenerSettings settings,
            DeadLetterRetention retention,
            ResentCommands resends,
            Environment environment,
            ObjectProvider<MeterRegistry> registries) {
        return new DeliveryFailures(
                settings.retryPolicies().defaults(),
                registries.getIfUnique(() -> Metrics.globalRegistry),
                environment.getProperty("spring.application.name", "application"),
                retention::prepare,
                resends);
    }

    /// Looks the containers up when they are needed, because a listener's bean may depend on the clean-up.
    @Bean
    LocalListeners highwaterLocalListeners(
            BeanFactory beans,
            ObjectProvider<KafkaListenerEndpointRegistry> registries,
            QueueingConsumerFactory.Context consumers) {
        var factory = SingletonSupplier.of(
                () -> beans.getBean(MessageListenerContainerFactory.NAME, MessageListenerContainerFactory.class));
        var annotated = SingletonSupplier.of(() -> registries.stream().toList());
        return new LocalListeners(
                () -> factory.obtain().typedContainers(),
                () -> annotated.obtain().stream().flatMap(registry -> registry.getListenerContainers().stream()),
                consumers.active());
    }

    @Bean
    Redrives highwaterRedrives(LocalListeners listeners, KafkaClients clients) {
        return new Redrives(listeners, clients.admin());
    }

    @Bean
    @Order(Eraser.LAST)
    Eraser highwaterDeadLetterEraser(LocalListeners listeners, KafkaClients clients, Tenancy tenancy) {
        return new DeadLetterEraser(listeners, clients.admin(), new TenantScope(tenancy), InstantSource.system());
    }

    @Bean
    DeadLetterCleanup highwaterDeadLetterCleanup(
            LocalListeners listeners,
            KafkaClients clients,
            DeadLetterRetention retention,
            Inbox inbox,
            Tenancy tenancy,
            DataSource dataSource) {
        return new DeadLetterCleanup(
                listeners, clients.admin(), retention, inbox, new TenantScope(tenancy), new AutoCommit(dataSource));
    }
}
