package io.highwater.listeners;

import io.highwater.listeners.internal.client.KafkaClients;
import io.highwater.listeners.internal.handle.HandlerContext;
import io.highwater.listeners.internal.poll.QueueingConsumerFactory;
import io.highwater.listeners.internal.position.StallMonitor;
import io.highwater.listeners.internal.retry.FailureReporter;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.outbox.internal.message.PayloadReader;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ApplicationContext;

/// Creates container factories with a test's own settings, beside those of the shared application.
record Factories(ApplicationContext application, HandlerContext handlers, QueueingConsumerFactory.Context consumers) {
    static Factories of(ApplicationContext application) {
        return new Factories(
                application,
                application.getBean(HandlerContext.class),
                application.getBean(QueueingConsumerFactory.Context.class));
    }

    /// @param settings properties under `highwater.listener`, as `name=value`
    static ListenerSettings settings(String... settings) {
        var source = new MapConfigurationPropertySource();
        Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .forEach(setting -> source.put("listener." + setting[0], setting[1]));
        return new Binder(source).bindOrCreate("listener", ListenerSettings.class);
    }

    Factories with(StallMonitor stalls, HandlerTimeout timeout, BiFunction<String, String, FailureReporter> reporters) {
        return new Factories(
                application,
                handlers,
                new QueueingConsumerFactory.Context(
                        consumers.positions(),
                        stalls,
                        consumers.active(),
                        timeout,
                        reporters,
                        consumers.bufferBytes(),
                        consumers.readModels()));
    }

    MessageListenerContainerFactory create(String... settings) {
        var factory = new MessageListenerContainerFactory(
                handlers, consumers, application.getBean(PayloadReader.class), settings(settings));
        factory.setConsumerFactory(application.getBean(KafkaClients.class).consumers());
        return factory;
    }
}
