package io.highwater.testkit.spring;

import io.highwater.testkit.EmbeddedBroker;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.SpringApplication;
import org.testcontainers.containers.GenericContainer;

/// An [EmbeddedBroker] for `@ServiceConnection`, on a static field or a `@Bean` method. It replaces a `KafkaContainer`.
///
/// ```java
/// @ServiceConnection
/// @RegisterExtension // resets the broker before each test
/// static final InProcessKafka KAFKA = new InProcessKafka();
/// ```
///
/// Spring Boot accepts the annotation only on a Testcontainers `Container`, so this is one. It never uses Docker, and
/// of the inherited methods only those that start and stop it have an effect. Thread-safe.
public final class InProcessKafka extends GenericContainer<InProcessKafka>
        implements BeforeEachCallback, AfterEachCallback {
    private static final String NAME = "highwater/in-process";

    private final Map<String, String> settings;
    private @Nullable EmbeddedBroker broker;

    public InProcessKafka() {
        this(Map.of());
    }

    /// @param settings broker settings, such as `num.partitions`
    public InProcessKafka(Map<String, String> settings) {
        super(NAME);
        this.settings = Map.copyOf(settings);
    }

    /// Returns the broker, starting it if necessary.
    public synchronized EmbeddedBroker broker() {
        if (broker == null) {
            broker = EmbeddedBroker.start(settings);
            // Nothing else stops a static field's broker. Shutdown handlers run after all contexts are closed.
            SpringApplication.getShutdownHandlers().add(broker::close);
        }
        return broker;
    }

    /// Returns the value for `bootstrap.servers`, like the method of `KafkaContainer`.
    public String getBootstrapServers() {
        return broker().bootstrapServers();
    }

    @Override
    public void start() {
        var _ = broker();
    }

    @Override
    public synchronized void stop() {
        if (broker != null) {
            broker.close();
            broker = null;
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return broker != null;
    }

    /// Returns a fixed name, because the inherited method would pull the image.
    @Override
    public String getDockerImageName() {
        return NAME;
    }

    @Override
    public String toString() {
        return NAME;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        broker().reset();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        broker().faults().heal();
    }
}
