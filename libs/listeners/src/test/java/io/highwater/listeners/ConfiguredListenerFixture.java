package io.highwater.listeners;

import io.highwater.outbox.AfterCommit;
import io.highwater.outbox.boot.JdbcOutboxAutoConfiguration;
import io.highwater.testing.TestBroker;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/// Runs a second application with the test's own settings, whose listener `desk` reads the topic.
abstract class ConfiguredListenerFixture extends ListenerFixture {
    /// The keys that the handler was called for.
    final List<String> calls = new CopyOnWriteArrayList<>();

    @Autowired
    private DataSource database;

    record Desk(Consumer<String> handler) {
        @KafkaListener(id = "desk", groupId = "${name}", topics = "${name}", autoStartup = "false")
        void on(Note note) {
            handler.accept(note.key());
        }
    }

    /// @param settings properties under `highwater.listener`
    ApplicationContextRunner application(Consumer<String> handler, String... settings) {
        return withoutListeners(settings)
                .withBean(
                        Desk.class,
                        () -> new Desk(key -> {
                            calls.add(key);
                            handler.accept(key);
                            AfterCommit.run(() -> handled.add(key));
                        }));
    }

    /// @param settings properties under `highwater.listener`
    ApplicationContextRunner withoutListeners(String... settings) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        PropertyPlaceholderAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        KafkaAutoConfiguration.class,
                        JdbcOutboxAutoConfiguration.class,
                        ListenersAutoConfiguration.class))
                .withBean(DataSource.class, () -> database, definition -> definition.setDestroyMethodName(""))
                .withPropertyValues(
                        Stream.of(settings).map("highwater.listener."::concat).toArray(String[]::new))
                .withPropertyValues(
                        "name=" + name,
                        "spring.kafka.bootstrap-servers=" + TestBroker.bootstrapServers(),
                        "spring.kafka.consumer.fetch-max-wait=20ms");
    }

    /// Returns the container of the listener `desk`, which does not start automatically.
    static ConcurrentMessageListenerContainer<?, ?> desk(ApplicationContext application) {
        return (ConcurrentMessageListenerContainer<?, ?>)
                application.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("desk");
    }
}
